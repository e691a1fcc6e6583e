<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.retrylab.RetryLab</id>
  <name>Retry Lab</name>
  <summary>Learn when it is safe to retry a request</summary>
  <summary xml:lang="ko">언제 재시도해도 안전한가요? 실제 worker를 종료해 확인합니다</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>MIT</project_license>
  <developer id="org.retrylab">
    <name>Retry Lab</name>
  </developer>
  <developer_name>Retry Lab</developer_name> <!-- The same for AppStream before 1.0. -->
  <description>
    <p>A client sends a request and gets no reply. Was the request processed? Is it safe to retry?</p>
    <p xml:lang="ko">클라이언트가 요청을 보냈지만 응답이 오지 않았습니다. 작업은 처리되었을까요? 다시 요청해도 될까요?</p>
    <p>Retry Lab runs real worker processes against a SQLite database, kills them at a step that you choose, and lets
      the clients retry. It then shows what the tables contain, whether the retry was safe, and why.</p>
    <p xml:lang="ko">Retry Lab에서는 실제 worker 프로세스가 실제 SQLite 파일에서 요청을 처리하다가 고른 단계에서 강제
      종료되고, 클라이언트가 재시도합니다. 그런 다음 표에 무엇이 남았는지, 재시도가 안전했는지, 그 이유는 무엇인지 보여 줍니다.</p>
  </description>
  <launchable type="desktop-id">org.retrylab.RetryLab.desktop</launchable>
  <provides>
    <binary>retrylab</binary>
  </provides>
  <categories>
    <category>Education</category>
    <category>ComputerScience</category>
  </categories>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.1.0" date="2026-12-17"/>
  </releases>
</component>
