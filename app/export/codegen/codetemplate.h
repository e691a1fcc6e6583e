#pragma once

#include "export/codegen/codelanguage.h"
#include "model/design/design.h"

#include <QHash>
#include <QSet>
#include <QStringList>

namespace retrylab {

/// Code templates that all designs share.
struct CodeTexts
{
    const char *helpers; ///< Functions that the steps call.
    const char *program; ///< The standalone program. The server's code replaces @server@.
};
const CodeTexts &pythonTexts();
const CodeTexts &javaScriptTexts();

/// Expands a template. A line that starts with [word] is kept only if the design needs that feature, and one that starts with
/// [!word] only if it does not. @word@ is replaced by a value.
class CodeTemplate
{
public:
    CodeTemplate(const Design &design, CodeLanguage language);

    void set(const char *word, const QString &value) { m_values[QString::fromLatin1(word)] = value; }
    QString value(const char *word) const { return m_values.value(QString::fromLatin1(word)); }
    void need(const char *word) { m_needs.insert(QString::fromLatin1(word)); }
    bool needs(const char *word) const { return m_needs.contains(QString::fromLatin1(word)); }
    QStringList filled(const char *text) const;
    /// A CREATE TABLE statement for each table of the design.
    QStringList tables() const;

private:
    QSet<QString> m_needs;
    QHash<QString, QString> m_values;
};

} // namespace retrylab
