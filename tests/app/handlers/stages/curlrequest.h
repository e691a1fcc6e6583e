#pragma once

#include "support/terminal.h"
#include "support/waitlimit.h"

#include <QProcess>

namespace retrylab {

struct HttpReply
{
    int status = 0; ///< 0 if there was no reply.
    QString headers;
    QString body;

    static HttpReply of(const QString &text)
    {
        return {text.section(u' ', 1, 1).toInt(), text.section("\r\n\r\n", 0, 0), text.section("\r\n\r\n", 1)};
    }

    QString header(const QString &name) const { return headers.section("\r\n" + name + ": ", 1).section("\r\n", 0, 0); }
    /// For example: 201 {"job": 1}
    QString summary() const { return QString::number(status) + u' ' + body.trimmed(); }
};

/// A POST request that curl sends in the background.
class CurlRequest
{
public:
    CurlRequest(const QString &url, const QStringList &headers, const QByteArray &body)
    {
        QStringList arguments = words("--disable --silent --include --data-binary @- -H Expect:");
        for (const QString &header : headers)
            arguments << "-H" << header;
        m_curl.start("curl", arguments << url);
        m_curl.write(body);
        m_curl.closeWriteChannel();
        m_curl.waitForBytesWritten(waitLimitMs());
    }
    ~CurlRequest()
    {
        m_curl.kill();
        m_curl.waitForFinished(waitLimitMs());
    }

    bool isFinished() const { return m_curl.state() == QProcess::NotRunning; }

    /// Waits for the reply. Call it once.
    HttpReply reply()
    {
        m_curl.waitForFinished(waitLimitMs());
        return HttpReply::of(QString::fromUtf8(m_curl.readAllStandardOutput()));
    }

private:
    QProcess m_curl;
};

} // namespace retrylab
