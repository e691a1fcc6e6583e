<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko_KR">
<context>
    <name>Acts</name>
    <message>
        <source>kill a process</source>
        <translation>프로세스 강제 종료</translation>
    </message>
    <message>
        <source>a second client</source>
        <translation>두 번째 클라이언트</translation>
    </message>
    <message>
        <source>who goes next</source>
        <translation>다음에 진행할 worker 정하기</translation>
    </message>
    <message>
        <source>a message late, lost or doubled</source>
        <translation>메시지를 늦추거나 잃거나 두 번 보내기</translation>
    </message>
    <message>
        <source>end a wait, move the clock</source>
        <translation>대기 끝내기, 시계 옮기기</translation>
    </message>
    <message>
        <source>delete the records</source>
        <translation>완료 기록 지우기</translation>
    </message>
</context>
<context>
    <name>Attack</name>
    <message>
        <source>killed %1</source>
        <translation>강제 종료: %1</translation>
    </message>
    <message>
        <source>two at the same time</source>
        <translation>둘이 동시에 요청</translation>
    </message>
    <message>
        <source>two at the same time, one killed</source>
        <translation>둘이 동시에 요청, 하나는 강제 종료</translation>
    </message>
    <message>
        <source>Not tried: a third worker, a second death, a client that gives up on a worker still at it, a power cut.</source>
        <translation>시험하지 않은 것: 세 번째 worker, 두 번째 강제 종료, 처리 중인 worker를 기다리다 포기하는 클라이언트, 전원 차단.</translation>
    </message>
    <message>
        <source>Not tried: a third worker, a second death, the death of a service, a client that gives up on a worker still at it, a power cut.</source>
        <translation>시험하지 않은 것: 세 번째 worker, 두 번째 강제 종료, 외부 서비스의 종료, 처리 중인 worker를 기다리다 포기하는 클라이언트, 전원 차단.</translation>
    </message>
    <message>
        <source>a request lost</source>
        <translation>요청이 사라짐</translation>
    </message>
    <message>
        <source>a reply lost</source>
        <translation>응답이 사라짐</translation>
    </message>
    <message>
        <source>a reply doubled</source>
        <translation>응답이 두 번 옴</translation>
    </message>
    <message>
        <source>a request doubled</source>
        <translation>요청이 두 번 옴</translation>
    </message>
    <message>
        <source>a message too late</source>
        <translation>메시지가 너무 늦음</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>시험하지 않음</translation>
    </message>
    <message>
        <source>complete</source>
        <translation>완료</translation>
    </message>
    <message>
        <source>stopped early</source>
        <translation>도중에 중단</translation>
    </message>
    <message>
        <source>stopped at the run limit</source>
        <translation>실행 한도에서 중단</translation>
    </message>
    <message>
        <source>Kills: %1.</source>
        <translation>종료: %1.</translation>
    </message>
    <message>
        <source>Races: %1.</source>
        <translation>경쟁: %1.</translation>
    </message>
    <message>
        <source>Races with a kill: %1.</source>
        <translation>경쟁 중 종료: %1.</translation>
    </message>
    <message>
        <source>Message faults: %1.</source>
        <translation>메시지 장애: %1.</translation>
    </message>
    <message>
        <source>Search incomplete.</source>
        <translation>탐색이 완료되지 않았습니다.</translation>
    </message>
    <message>
        <source>Found a way to break it in %1 runs.</source>
        <translation>%1번 실행하여 반례를 찾았습니다.</translation>
    </message>
    <message>
        <source>No failure in %1 runs.</source>
        <translation>%1번 실행하는 동안 실패가 없었습니다.</translation>
    </message>
    <message>
        <source>No duplicate or lost effect in %1 runs.</source>
        <translation>%1번 실행하는 동안 중복되거나 유실된 효과는 없었습니다.</translation>
    </message>
    <message>
        <source>With a kill %1, the client never receives a result: its last attempt gets %2.</source>
        <translation>클라이언트가 끝내 결과를 받지 못합니다(종료 지점: %1, 마지막 응답: %2).</translation>
    </message>
    <message>
        <source>Journal mode: %1. Attempt limit: %2.</source>
        <translation>저널 모드: %1. 시도 한도: %2번.</translation>
    </message>
</context>
<context>
    <name>Code</name>
    <message>
        <source>What to answer if the request was handled before.</source>
        <translation>이미 처리한 요청이면 무엇으로 응답할지 정한다.</translation>
    </message>
    <message>
        <source>Whatever went wrong: what was not committed is undone.</source>
        <translation>무엇이 잘못되었든 커밋하지 않은 것은 되돌린다.</translation>
    </message>
    <message>
        <source>there was nothing to undo</source>
        <translation>되돌릴 것이 없었다</translation>
    </message>
    <message>
        <source>Takes the key, also from somebody whose lease of %1 s has run out.</source>
        <translation>키를 예약한다. 임대 기간 %1초가 끝난 키는 넘겨받는다.</translation>
    </message>
    <message>
        <source>No first try comes to that kill point: it finds the record that it has stored itself.</source>
        <translation>첫 시도는 이 종료 지점에 이르지 않습니다. 자기가 저장한 완료 기록을 먼저 찾기 때문입니다.</translation>
    </message>
    <message>
        <source>Killed where, the last reply, and (jobs, records) after the kill and after the retry:</source>
        <translation>종료 지점, 마지막 응답, 종료한 뒤와 재시도한 뒤의 (작업, 완료 기록):</translation>
    </message>
    <message>
        <source>Needs Python 3.8 or later, and nothing else.</source>
        <translation>Python 3.8 이상만 있으면 된다.</translation>
    </message>
    <message>
        <source>Needs Node 22.13 or later, which has SQLite. For an older one, once: npm install better-sqlite3</source>
        <translation>SQLite가 들어 있는 Node 22.13 이상이 필요하다. 더 낮은 버전에서는 한 번만: npm install better-sqlite3</translation>
    </message>
    <message>
        <source>Design: %1</source>
        <translation>설계: %1</translation>
    </message>
    <message>
        <source>A worker process handles a request and is killed with SIGKILL between two steps. Then the client asks again.</source>
        <translation>worker 프로세스가 요청을 처리하다 두 단계 사이에서 SIGKILL로 강제 종료된다. 그 뒤 클라이언트가 다시 요청한다.</translation>
    </message>
    <message>
        <source>The experiment</source>
        <translation>실험</translation>
    </message>
    <message>
        <source>The services outside: no ROLLBACK of the server takes back what they have done.</source>
        <translation>외부 서비스: 서버가 ROLLBACK해도 여기서 한 일은 되돌아가지 않는다.</translation>
    </message>
    <message>
        <source>Between two steps: the worker that is to die here says so, and waits for it.</source>
        <translation>두 단계 사이: 여기서 죽을 worker는 그것을 알리고 기다린다.</translation>
    </message>
    <message>
        <source>What the server that was killed had in memory is gone.</source>
        <translation>종료된 서버가 메모리에 두었던 것은 사라졌다.</translation>
    </message>
    <message>
        <source>The client has its answer, and only the relay dies.</source>
        <translation>클라이언트는 응답을 받았고, 전달 프로세스만 죽는다.</translation>
    </message>
    <message>
        <source>Nobody waits: the clock is put forward.</source>
        <translation>기다리지 않고 시계를 앞으로 돌린다.</translation>
    </message>
    <message>
        <source>Refuses to change a value that another request has changed since the one that this one follows.</source>
        <translation>이 요청이 뒤따르는 요청 이후에 다른 요청이 값을 바꿨다면, 값을 바꾸지 않고 거절합니다.</translation>
    </message>
    <message>
        <source>Sends the reply (for a queue, the ack). The server then runs its remaining steps.</source>
        <translation>응답을 보냅니다(큐에서는 ack). 서버는 이어서 남은 단계를 실행합니다.</translation>
    </message>
    <message>
        <source>Loading modules this way works both in CommonJS and in an ES module.</source>
        <translation>모듈을 이렇게 불러오면 CommonJS와 ES 모듈에서 모두 동작합니다.</translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>case</source>
        <translation>경우</translation>
    </message>
    <message>
        <source>design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>just after the kill</source>
        <translation>종료 직후</translation>
    </message>
    <message>
        <source>after the retry</source>
        <translation>재시도 뒤</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>응답</translation>
    </message>
    <message>
        <source>verdict</source>
        <translation>판정</translation>
    </message>
    <message>
        <source>(jobs, records); journal %1, synchronous %2, SQLite %3. The worker process was killed, not the machine: a killed process shows no difference between the synchronous levels.</source>
        <translation>(작업, 완료 기록). 저널 %1, synchronous %2, SQLite %3. 컴퓨터가 아니라 worker 프로세스를 강제로 끝냈으므로 synchronous 단계에 따른 차이가 없습니다.</translation>
    </message>
    <message>
        <source>%1: expected %2, but it ended with %3</source>
        <translation>%1: 기대한 값은 %2, 실제 결과는 %3</translation>
    </message>
    <message>
        <source>--lang: “%1” is none of en, ko</source>
        <translation>--lang: ‘%1’: en, ko 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>the window program %1 could not be started</source>
        <translation>창 프로그램을 시작할 수 없습니다: %1</translation>
    </message>
    <message>
        <source>designs takes no arguments but --format</source>
        <translation>designs 명령은 --format 말고는 인수를 받지 않습니다</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>단계</translation>
    </message>
    <message>
        <source>what it is</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>Kills a worker at every point of a design and tells what is left.</source>
        <translation>설계의 모든 지점에서 worker를 종료하고 무엇이 남는지 보여 줍니다.</translation>
    </message>
    <message>
        <source>Only this kill point: before-STEP, after-STEP or a number from 0.</source>
        <translation>이 종료 지점만: before-단계, after-단계 또는 0부터 세는 번호.</translation>
    </message>
    <message>
        <source>Another design handles the retry.</source>
        <translation>재시도는 다른 설계로 처리합니다.</translation>
    </message>
    <message>
        <source>Only this case of kill-points: before-commit, after-commit, effect-only.</source>
        <translation>kill-points의 이 경우만: before-commit, after-commit, effect-only.</translation>
    </message>
    <message>
        <source>Language: en or ko.</source>
        <translation>언어: en 또는 ko.</translation>
    </message>
    <message>
        <source>check takes one design: %1</source>
        <translation>check 명령에는 설계 하나가 필요합니다: %1</translation>
    </message>
    <message>
        <source>--case: “%1” is none of before-commit, after-commit, effect-only</source>
        <translation>--case: ‘%1’: before-commit, after-commit, effect-only 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>--kill: “%1” is no kill point of %2</source>
        <translation>--kill: ‘%1’ 종료 지점이 %2 설계에 없습니다</translation>
    </message>
    <message>
        <source>“%1” is not a verb; see retrylab --help</source>
        <translation>‘%1’ 명령은 없습니다. retrylab --help를 보세요</translation>
    </message>
    <message>
        <source>what</source>
        <translation>한 일</translation>
    </message>
    <message>
        <source>result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>(jobs, records)</source>
        <translation>(작업, 완료 기록)</translation>
    </message>
    <message>
        <source>first request</source>
        <translation>첫 요청</translation>
    </message>
    <message>
        <source>the same request again</source>
        <translation>같은 요청 재시도</translation>
    </message>
    <message>
        <source>the same number, another payload</source>
        <translation>같은 번호, 다른 내용</translation>
    </message>
    <message>
        <source>the records are deleted</source>
        <translation>완료 기록을 지움</translation>
    </message>
    <message>
        <source>the same request once more</source>
        <translation>같은 요청 한 번 더</translation>
    </message>
    <message>
        <source>Journal mode: DELETE, TRUNCATE, PERSIST or WAL.</source>
        <translation>저널 모드: DELETE, TRUNCATE, PERSIST, WAL.</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: OFF, NORMAL, FULL or EXTRA.</source>
        <translation>PRAGMA synchronous: OFF, NORMAL, FULL, EXTRA.</translation>
    </message>
    <message>
        <source>--format: “%1” is none of table, json, csv, markdown</source>
        <translation>--format: ‘%1’: table, json, csv, markdown 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>--journal: “%1” is none of DELETE, TRUNCATE, PERSIST, WAL</source>
        <translation>--journal: ‘%1’: DELETE, TRUNCATE, PERSIST, WAL 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>--synchronous: “%1” is none of OFF, NORMAL, FULL, EXTRA</source>
        <translation>--synchronous: ‘%1’: OFF, NORMAL, FULL, EXTRA 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>Who asks.</source>
        <translation>호출한 쪽을 나타내는 이름(scope).</translation>
    </message>
    <message>
        <source>The request&apos;s number (idempotency key).</source>
        <translation>요청 번호(rid, idempotency key).</translation>
    </message>
    <message>
        <source>What is asked for.</source>
        <translation>요청 내용(payload).</translation>
    </message>
    <message>
        <source>Jobs and records at the end, as in 1,1; exit code 1 if a run ends otherwise.</source>
        <translation>끝났을 때의 작업 수와 완료 기록 수, 예: 1,1. 결과가 다르면 종료 코드는 1입니다.</translation>
    </message>
    <message>
        <source>Keep the lab files in this folder, to look at them with sqlite3.</source>
        <translation>실험 파일을 이 폴더에 남겨 sqlite3로 볼 수 있게 합니다.</translation>
    </message>
    <message>
        <source>--expect: “%1” is not JOBS,RECORDS, as in 1,1</source>
        <translation>--expect: ‘%1’: 1,1처럼 작업 수,완료 기록 수여야 합니다</translation>
    </message>
    <message>
        <source>Tells what a power cut can leave of a few transactions: %1</source>
        <translation>전원 차단이 트랜잭션 몇 개에서 무엇을 남길 수 있는지 보여 줍니다: %1</translation>
    </message>
    <message>
        <source>How many transactions, 1 to %1.</source>
        <translation>트랜잭션 수, 1부터 %1까지.</translation>
    </message>
    <message>
        <source>WAL: a checkpoint after this many transactions.</source>
        <translation>WAL: 이만큼의 트랜잭션 뒤에 체크포인트.</translation>
    </message>
    <message>
        <source>The moment: all, ackN (just after the N-th acknowledgement), or after this many operations.</source>
        <translation>차단 시점: all, ackN(N번째 응답 직후), 또는 이만큼의 파일 연산 뒤.</translation>
    </message>
    <message>
        <source>At a cut with more states than this, try a sample of about this many.</source>
        <translation>가능한 디스크 상태가 이보다 많으면 이만큼쯤만 표본으로 시험합니다.</translation>
    </message>
    <message>
        <source>Of the sample.</source>
        <translation>표본의 시드.</translation>
    </message>
    <message>
        <source>Write the example of row N into the folder DIR, as a lab file to go on with.</source>
        <translation>N행의 예를 DIR 폴더에 실험 파일로 저장하여 이어서 쓸 수 있게 합니다.</translation>
    </message>
    <message>
        <source>Only list the operations, by their numbers.</source>
        <translation>파일 연산을 번호와 함께 보여 주기만 합니다.</translation>
    </message>
    <message>
        <source>Measure all journal modes and levels instead.</source>
        <translation>모든 저널 모드와 단계를 재서 표로 보여 줍니다.</translation>
    </message>
    <message>
        <source>The folder of --keep-state.</source>
        <translation>--keep-state의 폴더.</translation>
    </message>
    <message>
        <source>--%1: “%2” is not a number from %3 to %4</source>
        <translation>--%1: ‘%2’: %3부터 %4까지의 수여야 합니다</translation>
    </message>
    <message>
        <source>--checkpoint needs --journal WAL</source>
        <translation>--checkpoint에는 --journal WAL이 필요합니다</translation>
    </message>
    <message>
        <source>--keep-state takes the number of a row and a folder</source>
        <translation>--keep-state에는 행 번호와 폴더가 필요합니다</translation>
    </message>
    <message>
        <source>--keep-state: “%1” is not a folder</source>
        <translation>--keep-state: ‘%1’: 폴더가 아닙니다</translation>
    </message>
    <message>
        <source>--keep-state: there is a lab.sqlite in “%1” already</source>
        <translation>--keep-state: ‘%1’ 폴더에 lab.sqlite가 이미 있습니다</translation>
    </message>
    <message>
        <source>powercut does not understand “%1”</source>
        <translation>powercut이 이해하지 못하는 인수입니다: ‘%1’</translation>
    </message>
    <message>
        <source>--table measures everything: it does not go with --%1</source>
        <translation>--table은 모두를 재므로 함께 쓸 수 없는 옵션입니다: --%1</translation>
    </message>
    <message>
        <source>--cut: “%1” is none of all, ack1 to ack%2, 0 to %3</source>
        <translation>--cut: ‘%1’: all, ack1~ack%2, 0~%3 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>no.</source>
        <translation>번호</translation>
    </message>
    <message>
        <source>operation</source>
        <translation>파일 연산</translation>
    </message>
    <message>
        <source>file</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>acknowledged after it</source>
        <translation>그 뒤의 응답</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>acknowledged request lost</source>
        <translation>응답한 요청 유실</translation>
    </message>
    <message>
        <source>disk states</source>
        <translation>디스크 상태 수</translation>
    </message>
    <message>
        <source>example: cut after</source>
        <translation>예: 차단 시점</translation>
    </message>
    <message>
        <source>what was on disk</source>
        <translation>디스크에 있던 것</translation>
    </message>
    <message>
        <source>%1, unnoticed by SQLite</source>
        <translation>%1(SQLite는 모름)</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>no</source>
        <translation>아니요</translation>
    </message>
    <message>
        <source>Journal %1, synchronous %2, SQLite %3, transactions: %4. %5. %6</source>
        <translation>저널 %1, synchronous %2, SQLite %3, 트랜잭션 %4개. %5. %6</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>synchronous</source>
        <translation>synchronous</translation>
    </message>
    <message>
        <source>syncs per commit</source>
        <translation>커밋당 동기화</translation>
    </message>
    <message>
        <source>of the folder</source>
        <translation>디렉터리 동기화(별도)</translation>
    </message>
    <message>
        <source>commit, ms</source>
        <translation>커밋, ms</translation>
    </message>
    <message>
        <source>a power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>across a checkpoint</source>
        <translation>체크포인트 포함</translation>
    </message>
    <message>
        <source>disk states tried</source>
        <translation>시험한 디스크 상태</translation>
    </message>
    <message>
        <source>of at most</source>
        <translation>최대</translation>
    </message>
    <message>
        <source>SQLite %1; two transactions, the power cut at any moment; commit times are those of the disk that holds %2, now. %3</source>
        <translation>SQLite %1. 트랜잭션 두 개, 전원 차단은 모든 순간. 커밋 시간은 %2 폴더가 있는 디스크에서 지금 잰 값입니다. %3</translation>
    </message>
    <message>
        <source>--keep-state: there are only %1 rows</source>
        <translation>--keep-state: 행은 %1개뿐입니다</translation>
    </message>
    <message>
        <source>Row %1 is now %2.</source>
        <translation>%1행의 상태를 저장했습니다: %2</translation>
    </message>
    <message>
        <source>Kill before every file operation of this step, such as commit.</source>
        <translation>이 단계(예: commit)의 파일 연산마다 그 직전에 종료합니다.</translation>
    </message>
    <message>
        <source>--inside: “%1” is no step of %2</source>
        <translation>--inside: ‘%1’ 단계가 %2 설계에 없습니다</translation>
    </message>
    <message>
        <source>--inside and --kill exclude each other</source>
        <translation>--inside와 --kill은 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>--inside: %1 changes no file in %2</source>
        <translation>--inside: %1 단계는 %2 설계에서 파일을 바꾸지 않습니다</translation>
    </message>
    <message>
        <source>worker %1: %2</source>
        <translation>worker %1: %2</translation>
    </message>
    <message>
        <source>told BUSY</source>
        <translation>BUSY 응답</translation>
    </message>
    <message>
        <source>deadlock</source>
        <translation>교착 상태</translation>
    </message>
    <message>
        <source>schedules</source>
        <translation>실행 순서 수</translation>
    </message>
    <message>
        <source>shortest</source>
        <translation>가장 짧은 것</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>예</translation>
    </message>
    <message>
        <source>The shortest that breaks the design: %1</source>
        <translation>문제가 드러나는 가장 짧은 실행 순서: %1</translation>
    </message>
    <message>
        <source>None of them breaks the design.</source>
        <translation>어떤 실행 순서에서도 문제가 생기지 않습니다.</translation>
    </message>
    <message>
        <source>client</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>tries</source>
        <translation>시도 횟수</translation>
    </message>
    <message>
        <source>(jobs, records) %1: %2</source>
        <translation>(작업, 완료 기록) %1: %2</translation>
    </message>
    <message>
        <source>expected %1, but it came out as %2</source>
        <translation>기대한 값은 %1, 실제 결과는 %2</translation>
    </message>
    <message>
        <source>Also kill one worker, at every place of every schedule.</source>
        <translation>모든 실행 순서의 모든 자리에서 worker 하나를 강제 종료하는 경우까지 시험합니다.</translation>
    </message>
    <message>
        <source>Run each schedule by itself, also where it comes to a state that was seen before.</source>
        <translation>이미 본 상태에 이르더라도 실행 순서를 하나하나 따로 실행합니다.</translation>
    </message>
    <message>
        <source>Tries every order in which workers with the same request can take their steps.</source>
        <translation>같은 요청을 동시에 처리하는 worker들의 단계를 가능한 모든 순서로 실행합니다.</translation>
    </message>
    <message>
        <source>schedules takes one design: %1</source>
        <translation>schedules에는 설계 하나를 지정합니다: %1</translation>
    </message>
    <message>
        <source>schedules has many ways to end: --expect is for run and check</source>
        <translation>schedules는 결과가 여러 가지입니다. --expect는 run과 check에만 씁니다</translation>
    </message>
    <message>
        <source>Several clients send the same request at the same time.</source>
        <translation>여러 클라이언트가 같은 요청을 동시에 보냅니다.</translation>
    </message>
    <message>
        <source>race takes no arguments but its options</source>
        <translation>race에는 옵션 말고는 인수가 없습니다</translation>
    </message>
    <message>
        <source>--schedule: “%1” is no schedule; one is 1 2 2 1</source>
        <translation>--schedule: 실행 순서가 아닙니다: ‘%1’. 예: 1 2 2 1</translation>
    </message>
    <message>
        <source>%1 schedules of %2 workers, from %3 runs of real processes on real files; journal %4, SQLite %5.</source>
        <translation>worker %2개의 실행 순서 %1가지. 실제 파일에서 실제 프로세스로 %3번 실행했습니다. 저널 %4, SQLite %5.</translation>
    </message>
    <message>
        <source>Not complete: %1 schedules of %2 workers so far, from %3 runs; journal %4, SQLite %5.</source>
        <translation>미완료: 지금까지 worker %2개의 실행 순서 %1가지, 실행 %3번. 저널 %4, SQLite %5.</translation>
    </message>
    <message>
        <source>Schedules that come to the same state, of %1 in all, go on together, so that fewer runs tell the same; --all runs each by itself.</source>
        <translation>상태 %1가지 가운데 같은 상태에 이른 실행 순서는 함께 이어 가므로, 더 적은 실행으로 같은 결과를 얻습니다. --all은 하나하나 따로 실행합니다.</translation>
    </message>
    <message>
        <source>One client asked, and asked again. A race takes two at the same time: what they would do to each other in this design is not tried here.</source>
        <translation>한 클라이언트가 요청하고 다시 요청했습니다. 경쟁 조건은 두 요청이 동시에 올 때 생기는데, 이 설계에서 그럴 때 어떻게 되는지는 여기서 시험하지 않았습니다.</translation>
    </message>
    <message>
        <source>--%1: “%2” is no whole number from %3 to %4</source>
        <translation>--%1: ‘%2’: %3부터 %4까지의 정수여야 합니다</translation>
    </message>
    <message>
        <source>How often a client sends its request in all.</source>
        <translation>클라이언트가 요청을 모두 몇 번까지 보내는지.</translation>
    </message>
    <message>
        <source>How long a client waits for a reply, in milliseconds of the lab clock.</source>
        <translation>클라이언트가 응답을 기다리는 시간, 실험 시계의 밀리초.</translation>
    </message>
    <message>
        <source>Pause before the second try; doubles each time.</source>
        <translation>두 번째 시도 전의 재시도 간격. 시도할 때마다 두 배가 됩니다.</translation>
    </message>
    <message>
        <source>How much of a pause may be left out by chance, in percent.</source>
        <translation>재시도 간격에서 무작위로 덜어 내는 비율의 최댓값(퍼센트).</translation>
    </message>
    <message>
        <source>Chooses the jitter; the same seed, the same pauses.</source>
        <translation>간격 흩뜨리기(jitter)를 정하는 시드. 시드가 같으면 재시도 간격도 같습니다.</translation>
    </message>
    <message>
        <source>How long a worker waits for another&apos;s lock before BUSY.</source>
        <translation>BUSY로 응답하기 전에 worker가 다른 쪽의 잠금을 기다리는 시간.</translation>
    </message>
    <message>
        <source>How long each client&apos;s very first try is on its way to the server.</source>
        <translation>클라이언트마다 맨 처음 시도가 서버에 닿기까지 걸리는 시간.</translation>
    </message>
    <message>
        <source>How many clients send the same request at the same time, each to a worker of its own: 2 or 3.</source>
        <translation>같은 요청을 동시에 보내는 클라이언트 수. 저마다 다른 worker가 처리합니다: 2 또는 3.</translation>
    </message>
    <message>
        <source>How many requests are handled at a time.</source>
        <translation>한 번에 처리하는 요청 수.</translation>
    </message>
    <message>
        <source>Each client asks in a scope of its own, so that these are different requests.</source>
        <translation>클라이언트마다 scope를 다르게 하여 서로 다른 요청이 되게 합니다.</translation>
    </message>
    <message>
        <source>How many clients ask; as many as workers if not given.</source>
        <translation>요청하는 클라이언트 수. 지정하지 않으면 worker 수와 같습니다.</translation>
    </message>
    <message>
        <source>How many requests each client sends, one after the other.</source>
        <translation>클라이언트마다 차례로 보내는 요청 수.</translation>
    </message>
    <message>
        <source>attack</source>
        <translation>공격</translation>
    </message>
    <message>
        <source>how many end so</source>
        <translation>이렇게 끝난 수</translation>
    </message>
    <message>
        <source>turns</source>
        <translation>차례 수</translation>
    </message>
    <message>
        <source>Kills a design at every point, and tries every order of two workers&apos; steps, with every kill too.</source>
        <translation>설계를 모든 지점에서 강제 종료해 보고, 두 worker의 단계가 섞이는 모든 순서를 강제 종료까지 더해 시험합니다.</translation>
    </message>
    <message>
        <source>attack takes one design: %1</source>
        <translation>attack에는 설계 하나를 지정합니다: %1</translation>
    </message>
    <message>
        <source>attack has many ways to end: --expect is for run and check</source>
        <translation>attack은 결과가 여러 가지입니다. --expect는 run과 check에만 씁니다</translation>
    </message>
    <message>
        <source>The shortest way to break it: %1</source>
        <translation>문제가 드러나는 가장 짧은 방법: %1</translation>
    </message>
    <message>
        <source>A design file, or one of: %1</source>
        <translation>설계 파일, 또는 다음 중 하나: %1</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>수업</translation>
    </message>
    <message>
        <source>level</source>
        <translation>난이도</translation>
    </message>
    <message>
        <source>questions</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>Level 0: a lesson; 1 to 3: an exercise, from easy to hard.</source>
        <translation>난이도 0은 수업, 1부터 3까지는 쉬운 것부터 어려운 것까지의 연습 문제입니다.</translation>
    </message>
    <message>
        <source>%1: in order</source>
        <translation>%1: 이상 없음</translation>
    </message>
    <message>
        <source>How to print the list: table, json, csv or markdown.</source>
        <translation>목록의 출력 형식: table, json, csv, markdown.</translation>
    </message>
    <message>
        <source>mails</source>
        <translation>메일</translation>
    </message>
    <message>
        <source>charges</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>run takes one experiment: kill-points, submit, race, retention or reconcile</source>
        <translation>run에는 실험 하나를 적습니다: kill-points, submit, race, retention, reconcile 가운데 하나</translation>
    </message>
    <message>
        <source>“%1” is none of kill-points, submit, race, retention, reconcile</source>
        <translation>‘%1’: kill-points, submit, race, retention, reconcile 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>--%1: “%2” is not a folder</source>
        <translation>--%1: ‘%2’: 폴더가 아닙니다</translation>
    </message>
    <message>
        <source>Kills a worker that has a payment made, compares the payment service&apos;s list with the records, and mends what differs.</source>
        <translation>결제를 맡긴 worker를 강제로 종료한 뒤, 결제 서비스의 목록과 완료 기록을 맞춰 보고 다른 점을 바로잡습니다(대사).</translation>
    </message>
    <message>
        <source>One that charges: payment-no-key, payment-with-key or payment-after-commit.</source>
        <translation>결제하는 설계: payment-no-key, payment-with-key, payment-after-commit 가운데 하나.</translation>
    </message>
    <message>
        <source>reconcile takes no arguments but its options</source>
        <translation>reconcile에는 옵션만 줄 수 있습니다</translation>
    </message>
    <message>
        <source>--design: “%1” is no design that charges</source>
        <translation>--design: ‘%1’: 결제하는 설계가 아닙니다</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>records</source>
        <translation>완료 기록</translation>
    </message>
    <message>
        <source>differences</source>
        <translation>차이</translation>
    </message>
    <message>
        <source>after the kill and the retry</source>
        <translation>종료와 재시도 뒤</translation>
    </message>
    <message>
        <source>compared and mended</source>
        <translation>맞춰 보고 바로잡은 뒤</translation>
    </message>
    <message>
        <source>compared and mended again</source>
        <translation>한 번 더 바로잡은 뒤</translation>
    </message>
    <message>
        <source>A request is done, and its reply lost. The client asks again after the time you give: on the lab&apos;s clock, nothing waits.</source>
        <translation>요청은 처리되었지만 응답이 사라졌습니다. 클라이언트는 정한 시간이 지난 뒤 다시 요청합니다. 실험 시계로만 흐르므로 실제로 기다리지는 않습니다.</translation>
    </message>
    <message>
        <source>How long records are kept, as 90s, 15m, 1h, 7d.</source>
        <translation>완료 기록을 보관하는 기간: 90s, 15m, 1h, 7d처럼 적습니다.</translation>
    </message>
    <message>
        <source>How long clients may retry.</source>
        <translation>클라이언트가 재시도해도 되는 기간.</translation>
    </message>
    <message>
        <source>When the client asks again; may be given more than once. If not given: just before the record goes, when it goes, and at the end of the window.</source>
        <translation>클라이언트가 다시 요청하는 때. 여러 번 줄 수 있습니다. 주지 않으면 완료 기록이 지워지기 직전, 지워질 때, 재시도 허용 기간의 끝에 다시 요청합니다.</translation>
    </message>
    <message>
        <source>What becomes of a request whose record is gone: new or refuse.</source>
        <translation>완료 기록이 지워진 요청을 어떻게 할지: new(새 요청으로 처리) 또는 refuse(거절).</translation>
    </message>
    <message>
        <source>retention takes no arguments but its options</source>
        <translation>retention에는 옵션만 줄 수 있습니다</translation>
    </message>
    <message>
        <source>“%1” is no time: 90s, 15m, 1h or 7d, up to a hundred years</source>
        <translation>‘%1’: 기간이 아닙니다. 90s, 15m, 1h, 7d처럼, 백 년까지 적을 수 있습니다</translation>
    </message>
    <message>
        <source>--policy: “%1” is none of new, refuse</source>
        <translation>--policy: ‘%1’: new, refuse 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>Records are kept for %1, and clients may retry for %2.</source>
        <translation>완료 기록은 %1 동안 보관하고, 클라이언트는 %2 동안 재시도할 수 있습니다.</translation>
    </message>
    <message>
        <source>Every retry that is allowed finds its record.</source>
        <translation>허용된 재시도는 언제나 완료 기록을 찾습니다.</translation>
    </message>
    <message>
        <source>kill before COMMIT, after COMMIT, after the effect alone</source>
        <translation>COMMIT 전, COMMIT 뒤, 효과만 커밋한 뒤에 종료해 봅니다</translation>
    </message>
    <message>
        <source>NEW, REPLAY, PAYLOAD_CONFLICT, and NEW again without records</source>
        <translation>NEW, REPLAY, PAYLOAD_CONFLICT, 완료 기록을 지운 뒤의 NEW</translation>
    </message>
    <message>
        <source>kill at every point of a design; a verdict for each</source>
        <translation>설계의 모든 종료 지점을 실행하고 각각 판정합니다</translation>
    </message>
    <message>
        <source>several clients send the same request at the same time</source>
        <translation>여러 클라이언트가 같은 요청을 동시에 보냅니다</translation>
    </message>
    <message>
        <source>try every order of two workers&apos; steps, with every kill if asked</source>
        <translation>두 worker의 단계를 가능한 모든 순서로 실행합니다. 원하면 강제 종료도 모두 더합니다</translation>
    </message>
    <message>
        <source>ask again when the record may have been deleted</source>
        <translation>완료 기록이 지워졌을 만큼 늦게 다시 요청합니다</translation>
    </message>
    <message>
        <source>compare payments with records after a kill, and mend</source>
        <translation>종료 뒤 결제와 완료 기록을 맞춰 보고 바로잡습니다(대사)</translation>
    </message>
    <message>
        <source>list the designs and their steps</source>
        <translation>설계와 그 단계를 보여 줍니다</translation>
    </message>
    <message>
        <source>what a power cut can leave, simulated under a stated model</source>
        <translation>전원 차단이 남길 수 있는 것(명시한 모델에 따른 모의 실험)</translation>
    </message>
    <message>
        <source>the options of a verb</source>
        <translation>명령의 옵션</translation>
    </message>
    <message>
        <source>the versions of Retry Lab and SQLite</source>
        <translation>Retry Lab과 SQLite의 버전</translation>
    </message>
    <message>
        <source>Retry Lab: when is it safe to retry?</source>
        <translation>Retry Lab: 언제 다시 요청해도 안전할까요?</translation>
    </message>
    <message>
        <source>Exit codes: 0 done, 1 a run ended otherwise than --expect, 2 wrong arguments, 3 could not run.</source>
        <translation>종료 코드: 0 완료, 1 --expect와 다른 결과, 2 잘못된 인수, 3 실행할 수 없음.</translation>
    </message>
    <message>
        <source>list the lessons and exercises</source>
        <translation>수업과 연습 문제를 보여 줍니다</translation>
    </message>
    <message>
        <source>run lessons for real, and tell what is wrong with them</source>
        <translation>수업을 실제로 실행하고 잘못된 곳을 알려 줍니다</translation>
    </message>
    <message>
        <source>make a lesson of your own from a template, with a guide</source>
        <translation>본보기와 안내문으로 나만의 수업을 만듭니다</translation>
    </message>
    <message>
        <source>Real processes on real files; SQLite %1.</source>
        <translation>실제 파일에서 실제 프로세스로 실행했습니다. SQLite %1.</translation>
    </message>
    <message>
        <source>every kill and every order of two workers; the shortest way to break it</source>
        <translation>모든 강제 종료와 두 worker의 모든 순서를 시험해, 문제가 드러나는 가장 짧은 방법을 보여 줍니다</translation>
    </message>
    <message>
        <source>Designs: %1; or a design file, as the window saves it</source>
        <translation>설계: %1. 창에서 저장한 설계 파일도 됩니다</translation>
    </message>
    <message>
        <source>Stop after this many runs, and show what has been found so far.</source>
        <translation>이만큼 실행한 뒤 멈추고 지금까지 찾은 것을 보여 줍니다.</translation>
    </message>
    <message>
        <source>--max-runs: “%1” is no whole number from 1</source>
        <translation>--max-runs: ‘%1’: 1 이상의 정수여야 합니다</translation>
    </message>
    <message>
        <source>How to print: %1.</source>
        <translation>출력 형식: %1.</translation>
    </message>
    <message>
        <source>--format: “%1” is none of %2</source>
        <translation>--format: ‘%1’: %2 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>커밋됨</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>worker</translation>
    </message>
    <message>
        <source>try</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>a picture of a run for lecture notes</source>
        <translation>실행을 강의 자료용 그림으로 저장합니다</translation>
    </message>
    <message>
        <source>%1 runs done, at least %2 to go</source>
        <translation>%1번 실행함, 적어도 %2번 남음</translation>
    </message>
    <message>
        <source>part %1 of %2: %3</source>
        <translation>%2단계 중 %1단계: %3</translation>
    </message>
    <message>
        <source>requests</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>first after kills</source>
        <translation>첫 발생(종료 횟수)</translation>
    </message>
    <message>
        <source>seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source>shortest story</source>
        <translation>가장 짧은 과정</translation>
    </message>
    <message>
        <source>Kills workers, relay and services by chance while clients retry, and counts how the requests end.</source>
        <translation>클라이언트가 재시도하는 동안 worker, 전달 프로세스, 외부 서비스를 무작위로 강제 종료하고, 요청이 어떻게 끝나는지 셉니다.</translation>
    </message>
    <message>
        <source>How many clients ask at the same time.</source>
        <translation>동시에 요청하는 클라이언트 수.</translation>
    </message>
    <message>
        <source>chaos takes no arguments but options; the design is --design</source>
        <translation>chaos에는 옵션만 씁니다. 설계는 --design으로 고릅니다</translation>
    </message>
    <message>
        <source>No request ended wrongly.</source>
        <translation>잘못 끝난 요청이 없습니다.</translation>
    </message>
    <message>
        <source>thousands of kills by chance; the shortest story of each fault</source>
        <translation>무작위로 수천 번 강제 종료하고, 결함마다 가장 짧은 과정 찾기</translation>
    </message>
    <message>
        <source>“%1” is no text in UTF-8</source>
        <translation>UTF-8 텍스트가 아닙니다: ‘%1’</translation>
    </message>
    <message>
        <source>kills: %1 of %2, retries: %3, requests: %4, ended wrongly: %5</source>
        <translation>강제 종료 %1/%2, 재시도 %3, 요청 %4, 잘못 끝남 %5</translation>
    </message>
    <message>
        <source>End with the round in which this many workers have been killed.</source>
        <translation>worker를 이만큼 종료한 회에서 끝냅니다.</translation>
    </message>
    <message>
        <source>chaos does not take --%1</source>
        <translation>chaos에 쓸 수 없는 옵션입니다: --%1</translation>
    </message>
    <message>
        <source>%1, the shortest story (the same again: %2):</source>
        <translation>%1에 이르는 가장 짧은 과정(다시 보기: %2):</translation>
    </message>
    <message>
        <source>Runs one experiment.</source>
        <translation>실험 하나를 실행합니다.</translation>
    </message>
    <message>
        <source>Kills: %1, of them between two file operations of a step: %2; deaths of a service: %3; requests: %4, tried again: %5; rounds of real processes on real files: %6.</source>
        <translation>강제 종료 %1번(그중 단계 안의 파일 연산 사이에서 %2번), 외부 서비스 종료 %3번, 요청 %4건, 재시도 %5번. 실제 프로세스와 실제 파일로 %6회 실행했습니다.</translation>
    </message>
    <message>
        <source>In a schedule, %1</source>
        <translation>실행 순서에서 %1</translation>
    </message>
    <message>
        <source>kill-points, submit, race, retention or reconcile</source>
        <translation>kill-points, submit, race, retention, reconcile 중 하나</translation>
    </message>
    <message>
        <source>worker %1: has the request of client %2, try %3</source>
        <translation>worker %1: 클라이언트 %2의 요청을 받음, %3 번째 시도</translation>
    </message>
    <message>
        <source>relay: %1</source>
        <translation>전달 프로세스: %1</translation>
    </message>
    <message>
        <source>The mail service keeps the numbers of messages, and sends none twice.</source>
        <translation>메일 서비스가 메시지 번호를 기억해 두 번 보내지 않습니다.</translation>
    </message>
    <message>
        <source>After %1 no record is left: such a retry is refused, and the client must find out by other means.</source>
        <translation>%1 뒤에는 완료 기록이 남아 있지 않습니다. 그때 온 재시도는 거절되므로, 처리되었는지는 클라이언트가 다른 방법으로 확인해야 합니다.</translation>
    </message>
    <message>
        <source>After %1 no record is left: such a retry does the job again.</source>
        <translation>%1 뒤에는 완료 기록이 남아 있지 않습니다. 그때 온 재시도는 작업을 또 합니다.</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>처리됨 %1</translation>
    </message>
    <message>
        <source>%1 not done</source>
        <translation>처리 안 됨 %1</translation>
    </message>
    <message>
        <source>%1 half done</source>
        <translation>일부만 처리됨 %1</translation>
    </message>
    <message>
        <source>%1 done more than once</source>
        <translation>중복 %1</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>유실 %1</translation>
    </message>
    <message>
        <source>mails %1</source>
        <translation>메일 %1</translation>
    </message>
    <message>
        <source>charges %1</source>
        <translation>결제 %1</translation>
    </message>
    <message>
        <source>A worker that dies after its reply takes the reply along: the client has heard nothing, and asks again.</source>
        <translation>응답 뒤에 죽은 worker의 응답은 도중에 함께 사라집니다. 클라이언트는 응답을 받지 못해 다시 요청합니다.</translation>
    </message>
    <message>
        <source>the folder %1 is new</source>
        <translation>새로 만든 폴더: %1</translation>
    </message>
    <message>
        <source>--%1: “%2” is none of %3</source>
        <translation>--%1: ‘%2’: %3 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>How a client writes what it sends again: %1 (a new request number for each try, its letters in capitals, the fields of a JSON payload in another order).</source>
        <translation>클라이언트가 다시 보낼 때 쓰는 방식: %1 (시도마다 새 요청 번호, 번호를 대문자로, JSON 필드 순서를 바꿔서).</translation>
    </message>
    <message>
        <source>What becomes of the service outside when it gets its first call: %1.</source>
        <translation>외부 서비스가 첫 요청을 받았을 때 어떻게 되는지: %1.</translation>
    </message>
    <message>
        <source>How many relays empty the outbox at the same time.</source>
        <translation>아웃박스를 동시에 비우는 전달 프로세스의 수.</translation>
    </message>
    <message>
        <source>relay %1: %2</source>
        <translation>전달 프로세스 %1: %2</translation>
    </message>
    <message>
        <source>Instead of a design: a program of your own, as “python3 submit.py”. It is called as COMMAND FILE SCOPE RID PAYLOAD and prints NEW n, REPLAY n or PAYLOAD_CONFLICT. Exit code 1 if it has a weakness.</source>
        <translation>설계 대신 직접 만든 프로그램. 예: ‘python3 submit.py’. COMMAND FILE SCOPE RID PAYLOAD로 실행되며, NEW n, REPLAY n, PAYLOAD_CONFLICT 가운데 하나를 출력해야 합니다. 약점이 있으면 종료 코드는 1입니다.</translation>
    </message>
    <message>
        <source>--%1 is for designs, not for --program</source>
        <translation>--%1: 설계에만 쓰는 옵션이라 --program과 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>attack takes a design or --program, not both; a command of several words needs quotation marks</source>
        <translation>attack에는 설계나 --program 가운데 하나만 줍니다. 여러 단어로 된 명령은 따옴표로 묶어야 합니다</translation>
    </message>
    <message>
        <source>the same to a program of your own: kill it before each change of its file</source>
        <translation>직접 만든 프로그램을 파일이 바뀌기 직전마다 강제로 종료해 봅니다</translation>
    </message>
    <message>
        <source>Write a right program to begin with into the file named instead of a design. LANGUAGE: %1.</source>
        <translation>설계 이름 자리에 적은 파일에 출발점이 될 올바른 프로그램을 만듭니다. LANGUAGE: %1.</translation>
    </message>
    <message>
        <source>Writes a design as a program that kills a server of its own and asks again. It needs only its language and SQLite.</source>
        <translation>설계를 프로그램으로 저장합니다. 이 프로그램은 서버를 직접 띄워 강제 종료하고 다시 요청합니다. 해당 언어와 SQLite만 있으면 됩니다.</translation>
    </message>
    <message>
        <source>The file to write.</source>
        <translation>저장할 파일.</translation>
    </message>
    <message>
        <source>code takes one design: %1</source>
        <translation>code에는 설계 하나를 지정합니다: %1</translation>
    </message>
    <message>
        <source>code needs -o FILE, the file to write</source>
        <translation>code에는 저장할 파일을 -o FILE로 지정해야 합니다</translation>
    </message>
    <message>
        <source>the design as a program of your own, which kills and asks again</source>
        <translation>설계를 따로 실행할 수 있는 프로그램으로 저장: 강제 종료하고 다시 요청</translation>
    </message>
    <message>
        <source>--new-program: “%1” is none of %2</source>
        <translation>--new-program: ‘%1’ 대신 다음 가운데 하나를 쓰세요: %2</translation>
    </message>
    <message>
        <source>--new-program takes a language and the file to write</source>
        <translation>--new-program에는 언어와 저장할 파일을 하나씩 지정합니다</translation>
    </message>
    <message>
        <source>%1 is no design. To attack a program: retrylab attack --program %2</source>
        <translation>설계가 아닙니다: %1. 프로그램을 공격하려면: retrylab attack --program %2</translation>
    </message>
    <message>
        <source>In which language: %1. Without it, FILE&apos;s ending tells; else %2.</source>
        <translation>코드의 언어: %1. 주지 않으면 FILE의 확장자를 따르고, 확장자로도 알 수 없으면 %2입니다.</translation>
    </message>
    <message>
        <source>The retry carried the request number %2 instead of %1. For the server, that is another request.</source>
        <translation>재시도의 요청 번호: %2(첫 시도: %1). 서버에는 다른 요청으로 보입니다.</translation>
    </message>
    <message>
        <source>With --program: cut the power, too. Simulated: what the program had written, but not had synced, may be missing from the disk.</source>
        <translation>--program과 함께: 전원 차단도 시험합니다. 모의 실험입니다. 프로그램이 썼지만 동기화하지 않은 것은 디스크에 없을 수 있습니다.</translation>
    </message>
    <message>
        <source>--power-cut goes with --program; for SQLite&apos;s own settings there is: retrylab powercut</source>
        <translation>--power-cut은 --program과 함께 씁니다. SQLite 설정별로 보려면: retrylab powercut</translation>
    </message>
    <message>
        <source>open the window (with this lab file, or with kept runs)</source>
        <translation>창을 엽니다(이 랩 파일이나 저장한 실행으로)</translation>
    </message>
    <message>
        <source>submit has neither --case nor --save-run</source>
        <translation>submit에는 --case도 --save-run도 없습니다</translation>
    </message>
    <message>
        <source>%1; there are %2</source>
        <translation>%1. 있는 것: %2</translation>
    </message>
    <message>
        <source>The runs are kept. To see them: retrylab %1</source>
        <translation>실행을 저장했습니다. 다시 보려면: retrylab %1</translation>
    </message>
    <message>
        <source>runs as a web page, to be stepped through on any device</source>
        <translation>실행을 어느 기기에서나 넘겨 볼 수 있는 웹 페이지로 저장</translation>
    </message>
    <message>
        <source>The web page to write: its name ends in .html.</source>
        <translation>저장할 웹 페이지. 이름은 .html로 끝납니다.</translation>
    </message>
    <message>
        <source>check DESIGN, kill-points or schedules DESIGN, with the options of those verbs; or a file of kept runs</source>
        <translation>check DESIGN, kill-points, schedules DESIGN(각 명령의 옵션 포함) 또는 저장한 실행 파일</translation>
    </message>
    <message>
        <source>Runs as a web page that needs nothing else: stepped as in the window, on a phone too, in English and Korean.</source>
        <translation>실행을 다른 파일이 필요 없는 웹 페이지 하나로 저장합니다. 휴대전화에서도 창에서처럼 넘겨 볼 수 있고, 영어와 한국어로 나옵니다.</translation>
    </message>
    <message>
        <source>page takes check DESIGN, kill-points, schedules DESIGN or a file of kept runs</source>
        <translation>page 뒤에는 check DESIGN, kill-points, schedules DESIGN 또는 저장한 실행 파일이 와야 합니다</translation>
    </message>
    <message>
        <source>page needs -o FILE, and the name of a web page ends in .html</source>
        <translation>page에는 -o FILE이 필요하며, 웹 페이지 이름은 .html로 끝나야 합니다</translation>
    </message>
    <message>
        <source>page takes one file of kept runs, and -o</source>
        <translation>page는 저장한 실행 파일 하나와 -o만 받습니다</translation>
    </message>
    <message>
        <source>Keep the runs behind these rows in this file: the window shows them step by step. A name that ends in .html makes it a web page.</source>
        <translation>이 행들의 실행을 이 파일에 저장합니다. 창에서 한 단계씩 다시 볼 수 있습니다. 이름이 .html로 끝나면 웹 페이지가 됩니다.</translation>
    </message>
    <message>
        <source>The web page is written. To see it, open it in a browser: %1</source>
        <translation>웹 페이지를 저장했습니다. 브라우저에서 열어 보세요: %1</translation>
    </message>
    <message>
        <source>a design&apos;s runs must be made first: page check %1 -o FILE</source>
        <translation>설계는 먼저 실행해야 합니다: page check %1 -o FILE</translation>
    </message>
    <message>
        <source>the folder of “%1” is not there</source>
        <translation>‘%1’ 파일을 둘 폴더가 없습니다</translation>
    </message>
    <message>
        <source>“%1” is there, and has no runs: it is not replaced</source>
        <translation>‘%1’ 파일이 이미 있는데 실행을 저장한 파일이 아니어서 덮어쓰지 않습니다</translation>
    </message>
    <message>
        <source>Requests and replies can also be lost, doubled and late.</source>
        <translation>요청과 응답이 사라지거나 두 번 오거나 늦을 수도 있습니다.</translation>
    </message>
    <message>
        <source>Who goes when, as “1 2 2 1”; then the one that has waited longest. There, %1</source>
        <translation>누가 언제 진행하는지, 예: ‘1 2 2 1’. 그다음은 가장 오래 기다린 쪽이 진행합니다. 표기: %1</translation>
    </message>
    <message>
        <source>--messages is about one client: it does not go with --workers</source>
        <translation>--messages는 클라이언트 하나에 대한 옵션이라 --workers와 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation>HTTP</translation>
    </message>
    <message>
        <source>HTTP: the status codes of the IETF draft “The Idempotency-Key HTTP Header Field”; a request without a number gets 400.</source>
        <translation>HTTP: IETF 초안 “The Idempotency-Key HTTP Header Field”의 상태 코드입니다. 번호가 없는 요청은 400을 받습니다.</translation>
    </message>
    <message>
        <source>Files to look at, named without --hide-names: %1</source>
        <translation>살펴볼 파일(--hide-names 없이 실행하면 이름이 나옵니다): %1개</translation>
    </message>
    <message>
        <source>Lists the lessons, checks some of your own (each is read, and run for real), or collects what a class has handed in.</source>
        <translation>수업 목록을 보여 주거나, 직접 만든 수업을 읽고 실제로 실행해 확인하거나, 학급이 제출한 답을 모읍니다.</translation>
    </message>
    <message>
        <source>list, check, new or collect</source>
        <translation>list, check, new, collect 가운데 하나</translation>
    </message>
    <message>
        <source>What collect prints: questions, learners or answers.</source>
        <translation>collect가 출력할 내용: questions(질문), learners(학습자), answers(답).</translation>
    </message>
    <message>
        <source>Prints numbers in the place of names.</source>
        <translation>이름 대신 번호를 출력합니다.</translation>
    </message>
    <message>
        <source>Where collect finds the texts of a teacher&apos;s own lessons.</source>
        <translation>collect가 직접 만든 수업의 글을 읽을 폴더.</translation>
    </message>
    <message>
        <source>lessons takes list, check, new or collect, and a folder</source>
        <translation>lessons 뒤에는 list, check, new, collect 가운데 하나와 폴더가 옵니다</translation>
    </message>
    <message>
        <source>--what: “%1” is none of questions, learners, answers</source>
        <translation>--what: questions, learners, answers 가운데 하나가 아닙니다: ‘%1’</translation>
    </message>
    <message>
        <source>what a class has handed in, in one table</source>
        <translation>학급이 제출한 답을 한 표로</translation>
    </message>
    <message>
        <source>%1: the shortest way to solve “%2”: %3</source>
        <translation>%1: ‘%2’의 가장 짧은 풀이: %3</translation>
    </message>
    <message>
        <source>A lesson folder or a folder of lessons (default: the built-in lessons). For collect, a folder or zip file of hand-ins.</source>
        <translation>수업 폴더 또는 여러 수업이 든 폴더(기본값: 내장 수업). collect에서는 제출물이 든 폴더나 zip 파일.</translation>
    </message>
    <message>
        <source>Starts the CSV output of collect with a UTF-8 byte-order mark, for Excel.</source>
        <translation>Excel에서 열 수 있도록 collect의 CSV 출력 앞에 UTF-8 BOM을 붙입니다.</translation>
    </message>
    <message>
        <source>--bom requires collect with --format csv</source>
        <translation>--bom 옵션은 collect에서 --format csv와 함께 써야 합니다</translation>
    </message>
    <message>
        <source>%1 is the input file and was not overwritten. Choose another name.</source>
        <translation>%1: 입력 파일이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
    <message>
        <source>Random testing samples the possible runs, so it can miss a failure.</source>
        <translation>무작위 시험은 가능한 실행 중 일부만 확인하므로 실패를 놓칠 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>Design</name>
    <message>
        <source>look up
in memory</source>
        <translation>메모리
확인</translation>
    </message>
    <message>
        <source>keep
in memory</source>
        <translation>메모리에
기록</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>응답</translation>
    </message>
    <message numerus="yes">
        <source>A design has at most %n steps.</source>
        <translation>
            <numerusform>설계의 단계는 %n개까지입니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>A transaction cannot begin inside another one.</source>
        <translation>트랜잭션 안에서 다른 트랜잭션을 시작할 수 없습니다.</translation>
    </message>
    <message>
        <source>COMMIT needs a BEGIN before it.</source>
        <translation>COMMIT 앞에는 BEGIN이 있어야 합니다.</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>%1 뒤</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 전</translation>
    </message>
    <message>
        <source>effect and record in one COMMIT</source>
        <translation>효과와 완료 기록을 한 COMMIT으로</translation>
    </message>
    <message>
        <source>effect only, no record</source>
        <translation>효과만, 완료 기록 없음</translation>
    </message>
    <message>
        <source>effect first, record later</source>
        <translation>효과 먼저, 완료 기록 나중</translation>
    </message>
    <message>
        <source>record first, effect later</source>
        <translation>완료 기록 먼저, 효과 나중</translation>
    </message>
    <message>
        <source>look-up outside the transaction</source>
        <translation>트랜잭션 밖에서 확인</translation>
    </message>
    <message>
        <source>look-up outside, no primary key</source>
        <translation>밖에서 확인, 기본 키 없음</translation>
    </message>
    <message>
        <source>record in memory only</source>
        <translation>메모리에만 기록</translation>
    </message>
    <message>
        <source>Takes the write lock, looks the record up, and stores job and record with one COMMIT.</source>
        <translation>쓰기 잠금을 잡고 완료 기록이 있는지 확인한 뒤, 작업과 완료 기록을 한 COMMIT으로 저장합니다.</translation>
    </message>
    <message>
        <source>Commits the job, then the record: between the two, the job stands alone.</source>
        <translation>작업을 커밋한 다음 완료 기록을 커밋합니다. 둘 사이에는 작업만 있습니다.</translation>
    </message>
    <message>
        <source>Commits the record, then the job: between the two, the record promises a job that is not there.</source>
        <translation>완료 기록을 커밋한 다음 작업을 커밋합니다. 둘 사이에는 작업 없이 완료 기록만 있습니다.</translation>
    </message>
    <message>
        <source>Looks the record up before the transaction begins; the primary key is the last line of defence.</source>
        <translation>트랜잭션을 시작하기 전에 완료 기록이 있는지 확인합니다. 기본 키라는 고유 제약이 마지막 안전장치입니다.</translation>
    </message>
    <message>
        <source>Looks the record up before the transaction begins, and no primary key stops a second record.</source>
        <translation>트랜잭션을 시작하기 전에 완료 기록이 있는지 확인합니다. 두 번째 완료 기록을 막을 기본 키가 없습니다.</translation>
    </message>
    <message>
        <source>Keeps the finished requests in a dictionary of the worker, which is gone when the worker dies.</source>
        <translation>끝난 요청을 worker의 메모리 사전에만 적어 두므로 worker가 죽으면 사라집니다.</translation>
    </message>
    <message>
        <source>A design needs an id, a list of steps and recordKey.</source>
        <translation>설계에는 id, 단계 목록, recordKey가 필요합니다.</translation>
    </message>
    <message>
        <source>one COMMIT, deferred BEGIN</source>
        <translation>한 COMMIT, BEGIN DEFERRED</translation>
    </message>
    <message>
        <source>Takes no lock before it must. A reader that must become a writer after another has begun to write is told BUSY at once, whatever the lock wait; it is rolled back, and the retry begins anew.</source>
        <translation>꼭 필요할 때까지 잠금을 잡지 않습니다. 읽던 쪽이 쓰려 할 때 다른 쪽이 이미 쓰기 시작했다면, 잠금 대기 시간과 상관없이 바로 BUSY를 받습니다. 트랜잭션은 되돌려지고, 재시도는 처음부터 다시 시작합니다.</translation>
    </message>
    <message>
        <source>reserve
key</source>
        <translation>키
예약</translation>
    </message>
    <message>
        <source>Commits the key as in progress first, then the job with the finished record. Whoever meets a key in progress is told to come back later, for as long as it stands.</source>
        <translation>키를 먼저 ‘처리 중’으로 커밋하고, 그다음 작업과 완성된 완료 기록을 함께 커밋합니다. 키가 ‘처리 중’인 동안 온 요청은 나중에 다시 오라는 응답을 받습니다.</translation>
    </message>
    <message>
        <source>The same with a lease of %1 s: a key that is still in progress after that is taken over, and whoever lost it can no longer finish it.</source>
        <translation>같은 방식에 임대 기간 %1초를 둡니다. 그 뒤에도 ‘처리 중’인 키는 다른 시도가 넘겨받고, 키를 빼앗긴 쪽은 마무리할 수 없습니다.</translation>
    </message>
    <message>
        <source>Without a primary key nothing can be reserved.</source>
        <translation>기본 키가 없으면 키를 예약할 수 없습니다.</translation>
    </message>
    <message>
        <source>A record can be finished only after it was reserved and the job was stored.</source>
        <translation>완료 기록은 키를 예약하고 작업을 저장한 뒤에만 완성할 수 있습니다.</translation>
    </message>
    <message>
        <source>A lease is a whole number of seconds from 0 to %1.</source>
        <translation>임대 기간은 0에서 %1까지의 정수(초)여야 합니다.</translation>
    </message>
    <message>
        <source>A lease needs a step that reserves the key.</source>
        <translation>임대 기간을 두려면 키를 예약하는 단계가 필요합니다.</translation>
    </message>
    <message>
        <source>in-progress key</source>
        <translation>‘처리 중’ 키</translation>
    </message>
    <message>
        <source>lease on an in-progress key</source>
        <translation>임대 기간이 있는 ‘처리 중’ 키</translation>
    </message>
    <message>
        <source>check
age</source>
        <translation>경과 시간
확인</translation>
    </message>
    <message>
        <source>send
mail</source>
        <translation>메일
보내기</translation>
    </message>
    <message>
        <source>charge
no key</source>
        <translation>번호 없는
결제</translation>
    </message>
    <message>
        <source>charge
with key</source>
        <translation>번호 있는
결제</translation>
    </message>
    <message>
        <source>send
message</source>
        <translation>메시지
보내기</translation>
    </message>
    <message>
        <source>relay, after %1</source>
        <translation>전달 프로세스, %1 뒤</translation>
    </message>
    <message>
        <source>relay, before %1</source>
        <translation>전달 프로세스, %1 전</translation>
    </message>
    <message>
        <source>An outbox needs a relay, and a relay an outbox.</source>
        <translation>아웃박스에는 전달 프로세스가, 전달 프로세스에는 아웃박스가 있어야 합니다.</translation>
    </message>
    <message>
        <source>A relay picks a message, and then sends it and marks it, in either order.</source>
        <translation>전달 프로세스는 메시지를 고른 다음, 보내기와 표시를 한 번씩 합니다. 둘의 순서는 자유입니다.</translation>
    </message>
    <message>
        <source>“%1” is a step of the relay.</source>
        <translation>전달 프로세스의 단계입니다: ‘%1’.</translation>
    </message>
    <message>
        <source>The age is a whole number of seconds from 0 to %1.</source>
        <translation>경과 시간은 0부터 %1까지의 정수(초)입니다.</translation>
    </message>
    <message>
        <source>A design sends one mail and charges once.</source>
        <translation>한 설계는 메일을 한 번만 보내고 결제를 한 번만 합니다.</translation>
    </message>
    <message>
        <source>A message can be stored only after its job.</source>
        <translation>메시지는 작업을 넣은 뒤에만 저장할 수 있습니다.</translation>
    </message>
    <message>
        <source>“%1” is no list of steps.</source>
        <translation>단계 목록이 아닙니다: ‘%1’.</translation>
    </message>
    <message>
        <source>%1, number %2: “%3” is not a step.</source>
        <translation>%1의 %2번째 항목은 단계가 아닙니다: ‘%3’.</translation>
    </message>
    <message>
        <source>A design needs a title.</source>
        <translation>설계에는 제목이 필요합니다.</translation>
    </message>
    <message numerus="yes">
        <source>The title is longer than %n characters.</source>
        <translation>
            <numerusform>제목이 %n자보다 깁니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The title contains a character that cannot be shown as text on one line.</source>
        <translation>제목에 한 줄 글자로 나타낼 수 없는 문자가 있습니다.</translation>
    </message>
    <message>
        <source>one COMMIT, old requests refused</source>
        <translation>한 COMMIT, 오래된 요청은 거절</translation>
    </message>
    <message>
        <source>mail before COMMIT</source>
        <translation>COMMIT 전에 메일</translation>
    </message>
    <message>
        <source>mail after COMMIT</source>
        <translation>COMMIT 뒤에 메일</translation>
    </message>
    <message>
        <source>outbox and relay</source>
        <translation>아웃박스와 전달 프로세스</translation>
    </message>
    <message>
        <source>outbox, relay marks first</source>
        <translation>아웃박스, 전달 전에 표시</translation>
    </message>
    <message>
        <source>payment without a key</source>
        <translation>번호 없는 결제</translation>
    </message>
    <message>
        <source>payment with the request&apos;s key</source>
        <translation>요청 번호를 넘기는 결제</translation>
    </message>
    <message>
        <source>payment after COMMIT</source>
        <translation>COMMIT 뒤에 결제</translation>
    </message>
    <message>
        <source>Without a record it also looks at when the request was first sent: if that is so long ago that the record may have been deleted, the request is refused instead of being done again.</source>
        <translation>완료 기록이 없으면 요청을 처음 보낸 때도 확인합니다. 완료 기록이 지워졌을 만큼 오래된 요청은 다시 처리하지 않고 거절합니다.</translation>
    </message>
    <message>
        <source>Sends the mail inside the transaction, before COMMIT: no ROLLBACK takes a mail back.</source>
        <translation>트랜잭션 안에서 COMMIT 전에 메일을 보냅니다. 보낸 메일은 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>Commits job and record, then sends the mail: after a death in between, the retry finds the record and sends none.</source>
        <translation>작업과 완료 기록을 커밋한 뒤 메일을 보냅니다. 그 사이에 죽으면, 재시도는 완료 기록을 보고 메일을 보내지 않습니다.</translation>
    </message>
    <message>
        <source>Stores the message with job and record in one COMMIT. A relay, a process of its own, sends what is in the outbox and then marks it as sent.</source>
        <translation>보낼 메시지를 작업, 완료 기록과 함께 한 COMMIT으로 저장합니다. 별도의 전달 프로세스가 아웃박스의 메시지를 보낸 다음, 보냈다고 표시합니다.</translation>
    </message>
    <message>
        <source>The same, but the relay marks the message as sent before it sends it: after a death in between, nobody sends it any more.</source>
        <translation>아웃박스와 같지만, 전달 프로세스가 메시지를 보내기 전에 보냈다고 표시합니다. 그 사이에 죽으면 그 메시지는 끝내 나가지 않습니다.</translation>
    </message>
    <message>
        <source>Has the payment service charge before COMMIT, and gives it nothing to know a second try by.</source>
        <translation>COMMIT 전에 결제 서비스에 결제를 맡기지만, 재시도를 알아볼 번호는 넘기지 않습니다.</translation>
    </message>
    <message>
        <source>Passes the request&apos;s own number on to the payment service, which does nothing for a number that it knows.</source>
        <translation>요청 번호를 결제 서비스에 그대로 넘깁니다. 서비스는 이미 아는 번호에는 아무것도 하지 않습니다.</translation>
    </message>
    <message>
        <source>Commits job and record, then has the payment service charge: after a death in between, nobody ever does.</source>
        <translation>작업과 완료 기록을 커밋한 뒤 결제를 맡깁니다. 그 사이에 죽으면 결제는 끝내 되지 않습니다.</translation>
    </message>
    <message>
        <source>A design stores its record once.</source>
        <translation>완료 기록을 저장하는 단계는 한 번만 들어갈 수 있습니다.</translation>
    </message>
    <message>
        <source>A design has one reply.</source>
        <translation>설계에는 응답이 하나 있어야 합니다.</translation>
    </message>
    <message>
        <source>A transaction that begins must be committed.</source>
        <translation>시작한 트랜잭션은 커밋해야 합니다.</translation>
    </message>
    <message>
        <source>claim the key first, one COMMIT</source>
        <translation>키 먼저 차지, 한 COMMIT으로</translation>
    </message>
    <message>
        <source>the job itself carries the key</source>
        <translation>작업 행에 키를 함께 저장</translation>
    </message>
    <message>
        <source>queue: “done” before COMMIT</source>
        <translation>큐: COMMIT 전에 ‘완료’</translation>
    </message>
    <message>
        <source>queue: “done” after COMMIT</source>
        <translation>큐: COMMIT 뒤에 ‘완료’</translation>
    </message>
    <message>
        <source>queue with an inbox</source>
        <translation>인박스가 있는 큐</translation>
    </message>
    <message>
        <source>number in a cache, before COMMIT</source>
        <translation>캐시에 번호 보관, COMMIT 전</translation>
    </message>
    <message>
        <source>number in a cache, after COMMIT</source>
        <translation>캐시에 번호 보관, COMMIT 뒤</translation>
    </message>
    <message>
        <source>payment with recovery points</source>
        <translation>복구 지점이 있는 결제</translation>
    </message>
    <message>
        <source>set a value</source>
        <translation>값 설정</translation>
    </message>
    <message>
        <source>set a value, versions compared</source>
        <translation>값 설정, 버전 비교</translation>
    </message>
    <message>
        <source>INSERT … ON CONFLICT DO NOTHING claims the key, without a look before. Who finds it claimed answers from the record. Claim, job and result are valid with one COMMIT; a claim that is committed alone is an in-progress key.</source>
        <translation>먼저 확인하지 않고 INSERT … ON CONFLICT DO NOTHING으로 키를 차지합니다. 이미 다른 시도가 차지했으면 완료 기록대로 응답합니다. 키, 작업, 결과는 한 COMMIT으로 함께 확정됩니다. 키만 따로 커밋하면 ‘처리 중’ 키가 됩니다.</translation>
    </message>
    <message>
        <source>Keeps no record: scope and request number stand in the job&apos;s own row, and are unique there. One INSERT does the job and remembers it.</source>
        <translation>완료 기록을 따로 두지 않습니다. 작업 행에 범위와 요청 번호를 고유한 값으로 함께 넣으므로, INSERT 하나로 작업도 하고 기억도 합니다.</translation>
    </message>
    <message>
        <source>Stores the job at once and never writes down that the request was handled. So each retry does it again, as with “add 10 to the balance”.</source>
        <translation>작업을 바로 저장하고, 요청을 처리했다는 기록은 남기지 않습니다. 그래서 ‘잔액에 10 더하기’처럼 재시도할 때마다 또 처리합니다.</translation>
    </message>
    <message>
        <source>The client is a queue, and the reply tells it “done”. Told before COMMIT, it never delivers again what a death then undoes.</source>
        <translation>클라이언트가 메시지 큐이고, 응답이 ‘완료’ 신호입니다. COMMIT 전에 신호를 보내면, 그 직후 죽어서 취소된 작업을 큐가 다시 전달하지 않습니다.</translation>
    </message>
    <message>
        <source>The client is a queue, and the reply tells it “done”. After a death between COMMIT and the reply, it delivers the message again, and nothing here knows it.</source>
        <translation>클라이언트가 메시지 큐이고, 응답이 ‘완료’ 신호입니다. COMMIT과 응답 사이에 죽으면 큐가 메시지를 다시 전달하는데, 서버는 이미 처리한 메시지인지 알지 못합니다.</translation>
    </message>
    <message>
        <source>The same with an inbox: the number of each message is committed with its job. What comes again is answered “done”, and not done again.</source>
        <translation>같은 방식에 인박스를 둡니다. 메시지 번호를 작업과 함께 커밋하므로, 다시 온 메시지에는 ‘완료’라고만 답하고 작업을 되풀이하지 않습니다.</translation>
    </message>
    <message>
        <source>Asks a cache for the number, and has it keep the number before COMMIT: after a death in between, the cache knows of a job that is not there.</source>
        <translation>캐시에서 번호를 확인하고, COMMIT 전에 캐시에 번호를 넣습니다. 그 사이에 죽으면 캐시에는 번호가 있는데 작업은 없습니다.</translation>
    </message>
    <message>
        <source>Asks a cache for the number, and has it keep the number after COMMIT: after a death in between, the cache does not know of the job. Nor does it when it was restarted itself.</source>
        <translation>캐시에서 번호를 확인하고, COMMIT 뒤에 캐시에 번호를 넣습니다. 그 사이에 죽으면 캐시는 그 작업을 모릅니다. 캐시가 다시 시작되었을 때도 마찬가지입니다.</translation>
    </message>
    <message>
        <source>Commits the job with a record in progress; then charges, with the request&apos;s number; then gives the record its result. A retry goes on where the last try stopped.</source>
        <translation>작업을 ‘처리 중’ 기록과 함께 커밋하고, 요청 번호를 넘겨 결제한 다음, 기록에 결과를 넣습니다. 재시도는 지난 시도가 멈춘 곳부터 이어서 합니다.</translation>
    </message>
    <message>
        <source>Sets the one value that its client has, as an address. Done twice, it is the same, without any record; but an old request that comes late undoes a newer one.</source>
        <translation>주소처럼 클라이언트마다 하나뿐인 값을 설정합니다. 기록이 없어도 두 번 하나 한 번 하나 결과가 같습니다. 다만 늦게 온 옛 요청이 새 요청의 값을 되돌려 놓을 수 있습니다.</translation>
    </message>
    <message>
        <source>Each request names the one that it follows. If another has changed the value since, it is refused.</source>
        <translation>요청마다 바로 앞 요청의 번호를 함께 보냅니다. 그 뒤에 다른 요청이 값을 바꿨다면 거절합니다.</translation>
    </message>
    <message>
        <source>All in one database</source>
        <translation>모두 한 데이터베이스에</translation>
    </message>
    <message>
        <source>The effect is a row beside the record.</source>
        <translation>효과가 완료 기록과 같은 데이터베이스의 행입니다.</translation>
    </message>
    <message>
        <source>Tempting</source>
        <translation>그럴듯하지만</translation>
    </message>
    <message>
        <source>Each leaves something out. Does it matter?</source>
        <translation>저마다 한 가지가 빠져 있습니다. 괜찮을까요?</translation>
    </message>
    <message>
        <source>Long work</source>
        <translation>오래 걸리는 작업</translation>
    </message>
    <message>
        <source>Others hear that the first is still at it.</source>
        <translation>처리 중에 온 다른 요청에는 아직 처리 중이라고 알립니다.</translation>
    </message>
    <message>
        <source>Late retries</source>
        <translation>늦은 재시도</translation>
    </message>
    <message>
        <source>They may come after the record was deleted.</source>
        <translation>완료 기록을 지운 뒤에 올 수도 있습니다.</translation>
    </message>
    <message>
        <source>A queue</source>
        <translation>메시지 큐</translation>
    </message>
    <message>
        <source>It delivers a message until it is told “done”.</source>
        <translation>‘완료’ 신호를 받을 때까지 메시지를 다시 전달합니다.</translation>
    </message>
    <message>
        <source>A cache</source>
        <translation>캐시</translation>
    </message>
    <message>
        <source>The number is kept in another store.</source>
        <translation>번호를 다른 저장소에 보관합니다.</translation>
    </message>
    <message>
        <source>Mail</source>
        <translation>메일</translation>
    </message>
    <message>
        <source>No ROLLBACK takes one back.</source>
        <translation>ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>Another service charges, and may know a number again.</source>
        <translation>결제는 다른 서비스가 하고, 이미 받은 번호를 알아볼 수도 있습니다.</translation>
    </message>
    <message>
        <source>A value to set</source>
        <translation>값 설정</translation>
    </message>
    <message>
        <source>Twice is the same as once.</source>
        <translation>두 번 해도 한 번 한 것과 같습니다.</translation>
    </message>
    <message>
        <source>INSERT jobs
with key</source>
        <translation>키와 함께
INSERT jobs</translation>
    </message>
    <message>
        <source>check
version</source>
        <translation>버전
확인</translation>
    </message>
    <message>
        <source>look up
in cache</source>
        <translation>캐시
확인</translation>
    </message>
    <message>
        <source>keep
in cache</source>
        <translation>캐시에
보관</translation>
    </message>
    <message>
        <source>With a lease, a key can be reserved only after the look-up.</source>
        <translation>임대 기간을 두면 완료 기록을 확인한 뒤에만 키를 예약할 수 있습니다.</translation>
    </message>
    <message>
        <source>Where jobs carry the key, a request has one.</source>
        <translation>작업 행에 키를 저장하는 설계에서는 요청마다 작업이 하나여야 합니다.</translation>
    </message>
    <message>
        <source>The result can be kept only after the job.</source>
        <translation>결과는 작업을 넣은 뒤에만 보관할 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>DesignAdvice</name>
    <message>
        <source>Where is the effect?</source>
        <translation>효과가 어디에 남습니까?</translation>
    </message>
    <message>
        <source>In the same database as the records</source>
        <translation>완료 기록과 같은 데이터베이스</translation>
    </message>
    <message>
        <source>And if a mail goes out as well, before COMMIT?</source>
        <translation>COMMIT 전에 메일도 나간다면요?</translation>
    </message>
    <message>
        <source>Elsewhere: a mail, a payment, another service</source>
        <translation>다른 곳: 메일, 결제, 다른 서비스</translation>
    </message>
    <message>
        <source>Can I not charge before COMMIT, and roll back if something fails?</source>
        <translation>COMMIT 전에 결제하고, 실패하면 ROLLBACK하면 되지 않나요?</translation>
    </message>
    <message>
        <source>Does the other side know a request&apos;s number again?</source>
        <translation>상대 서비스는 이미 받은 요청 번호를 알아봅니까?</translation>
    </message>
    <message>
        <source>No: it does everything that it is asked for</source>
        <translation>아니요, 요청받은 대로 매번 처리합니다</translation>
    </message>
    <message>
        <source>Then I mark each message as sent before I send it. Is that not safe?</source>
        <translation>그럼 메시지를 보내기 전에 보냈다고 표시하면 안전하지 않나요?</translation>
    </message>
    <message>
        <source>Yes: a known number changes nothing</source>
        <translation>예, 아는 번호가 오면 아무것도 바꾸지 않습니다</translation>
    </message>
    <message>
        <source>Then it is enough to ask it after COMMIT, is it not?</source>
        <translation>그럼 COMMIT 뒤에 요청하면 충분하지 않나요?</translation>
    </message>
    <message>
        <source>May clients ask again after the record was deleted?</source>
        <translation>완료 기록을 지운 뒤에도 클라이언트가 다시 요청할 수 있습니까?</translation>
    </message>
    <message>
        <source>No: records are kept for longer than that</source>
        <translation>아니요, 완료 기록을 더 오래 보관합니다</translation>
    </message>
    <message>
        <source>Records take room. Why not delete them after an hour?</source>
        <translation>기록은 자리를 차지합니다. 한 시간 뒤에 지우면 안 되나요?</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>예</translation>
    </message>
    <message>
        <source>Such a request is refused. Does its client know then whether it was done?</source>
        <translation>그런 요청은 거절된다는데, 클라이언트는 처리됐는지 알 수 있나요?</translation>
    </message>
    <message>
        <source>Nothing is lost, but a message can go out twice: only its receiver could prevent that.</source>
        <translation>유실은 없지만 메시지가 두 번 나갈 수 있습니다. 이것은 받는 쪽만 막을 수 있습니다.</translation>
    </message>
    <message>
        <source>Also refuse requests so old that their number may be forgotten, as in “%1”.</source>
        <translation>요청 번호를 잊었을 만큼 오래된 요청은 “%1” 설계처럼 거절해야 합니다.</translation>
    </message>
    <message>
        <source>Stop retrying before the other service forgets the idempotency key. Some payment services keep keys for only 24 hours.</source>
        <translation>상대 서비스에서 멱등성 키가 만료되기 전에 재시도를 끝내세요. 키를 24시간만 보관하는 결제 서비스도 있습니다.</translation>
    </message>
</context>
<context>
    <name>DesignFile</name>
    <message>
        <source>a text</source>
        <translation>문자열</translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation>정수</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true 또는 false</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>목록</translation>
    </message>
    <message>
        <source>The field “%1” is missing.</source>
        <translation>‘%1’ 항목이 없습니다.</translation>
    </message>
    <message>
        <source>The field “%1” must be %2.</source>
        <translation>‘%1’ 항목에는 다른 값이 필요합니다: %2.</translation>
    </message>
    <message>
        <source>A design has no field “%1”.</source>
        <translation>설계에는 ‘%1’ 항목이 없습니다.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>It is too large for a design: more than %1 KiB.</source>
        <translation>설계 파일로는 너무 큽니다. %1 KiB가 넘습니다.</translation>
    </message>
    <message>
        <source>Line %1 is no JSON: %2.</source>
        <translation>%1행이 JSON이 아닙니다: %2.</translation>
    </message>
    <message>
        <source>It is no design of Retry Lab: the field “format” does not say “%1”.</source>
        <translation>Retry Lab의 설계가 아닙니다. ‘format’ 항목의 값이 다릅니다. 있어야 할 값: ‘%1’.</translation>
    </message>
    <message>
        <source>It was made by a newer Retry Lab (version %1 of such files; this one reads %2).</source>
        <translation>더 새로운 Retry Lab에서 만든 파일입니다(파일 버전 %1, 여기서 읽는 버전 %2).</translation>
    </message>
    <message>
        <source>It is a folder.</source>
        <translation>폴더입니다.</translation>
    </message>
    <message>
        <source>“%1” is not a design; there are %2</source>
        <translation>‘%1’ 설계는 없습니다. 있는 설계: %2</translation>
    </message>
    <message>
        <source>%1 cannot run: %2</source>
        <translation>%1: 실행할 수 없습니다. %2</translation>
    </message>
    <message>
        <source>It is no ordinary file.</source>
        <translation>일반 파일이 아닙니다.</translation>
    </message>
</context>
<context>
    <name>DesignList</name>
    <message>
        <source>Your own</source>
        <translation>직접 만든 설계</translation>
    </message>
</context>
<context>
    <name>DesignStore</name>
    <message>
        <source>%1 of your designs could not be read. Nothing was deleted: you can repair or remove each entry in %2.</source>
        <translation>내 설계 중 %1개를 읽을 수 없습니다. 삭제된 것은 없습니다. %2에서 해당 항목을 고치거나 지울 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>Duration</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1일</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1시간</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1분</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1초</translation>
    </message>
</context>
<context>
    <name>Error</name>
    <message>
        <source>%1 does not exist.</source>
        <translation>파일이 없습니다: %1</translation>
    </message>
    <message>
        <source>%1 is a folder, not a lab file.</source>
        <translation>실험 파일이 아니라 폴더입니다: %1</translation>
    </message>
    <message>
        <source>%1 cannot be read: you have no permission.</source>
        <translation>읽을 권한이 없습니다: %1</translation>
    </message>
    <message>
        <source>%1 cannot be written: the file or its folder is read-only.</source>
        <translation>쓸 수 없습니다. 파일이나 폴더가 읽기 전용입니다: %1</translation>
    </message>
    <message>
        <source>%1 is a link to a file that does not exist.</source>
        <translation>없는 파일을 가리키는 링크입니다: %1</translation>
    </message>
    <message>
        <source>%1 is not an SQLite database. It was not changed.</source>
        <translation>SQLite 데이터베이스가 아닙니다. 파일은 바꾸지 않았습니다: %1</translation>
    </message>
    <message>
        <source>%1 is an SQLite database of another program. It was not changed.</source>
        <translation>다른 프로그램의 SQLite 데이터베이스입니다. 파일은 바꾸지 않았습니다: %1</translation>
    </message>
    <message>
        <source>%1 was made by a newer Retry Lab. It was not changed.</source>
        <translation>더 새로운 Retry Lab이 만든 파일입니다. 파일은 바꾸지 않았습니다: %1</translation>
    </message>
    <message>
        <source>%1 cannot be created.</source>
        <translation>만들 수 없습니다: %1</translation>
    </message>
    <message>
        <source>The disk that holds %1 is full. Nothing was stored.</source>
        <translation>디스크가 가득 찼습니다. 아무것도 저장하지 않았습니다: %1</translation>
    </message>
    <message>
        <source>Another program keeps %1 locked. Nothing was done; try again.</source>
        <translation>다른 프로그램이 파일을 잠그고 있습니다. 아무것도 하지 않았으니 다시 시도하세요: %1</translation>
    </message>
    <message>
        <source>SQLite refused to work on %1.</source>
        <translation>SQLite가 작업을 거부했습니다: %1</translation>
    </message>
    <message>
        <source>The requests table holds two records with one key, so it cannot get a primary key. Empty the tables first.</source>
        <translation>requests 표에 키가 같은 완료 기록이 둘 있어 기본 키를 둘 수 없습니다. 먼저 표를 비우세요.</translation>
    </message>
    <message>
        <source>The worker program %1 could not be started. It belongs next to Retry Lab.</source>
        <translation>worker 프로그램을 시작할 수 없습니다. Retry Lab과 같은 폴더에 있어야 합니다: %1</translation>
    </message>
    <message>
        <source>Worker %1 sent a message that cannot be understood.</source>
        <translation>worker %1: 이해할 수 없는 메시지를 보냈습니다.</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>No lab file is open: open one, or make a new one.</source>
        <translation>열린 실험 파일이 없습니다. 파일을 열거나 새로 만드세요.</translation>
    </message>
    <message>
        <source>%1 cannot be created: there is a file of that name.</source>
        <translation>%1 파일을 만들 수 없습니다. 같은 이름의 파일이 이미 있습니다.</translation>
    </message>
    <message>
        <source>The output could not be written.</source>
        <translation>결과를 출력하지 못했습니다.</translation>
    </message>
    <message>
        <source>%1: the name must end with one of these formats: %2.</source>
        <translation>%1: 이름은 다음 형식 가운데 하나로 끝나야 합니다: %2.</translation>
    </message>
    <message>
        <source>No font here has these letters: %1 (on Debian, fonts-noto-cjk has the Korean ones). Nothing was drawn.</source>
        <translation>이 글자가 있는 글꼴이 없습니다: %1 (한글 글꼴은 Debian의 fonts-noto-cjk 패키지에 있습니다). 그림을 만들지 않았습니다.</translation>
    </message>
    <message>
        <source>The schedule %1 does not fit this experiment: its choice %2 cannot be made. There it could be one of: %3.</source>
        <translation>이 실험에 맞지 않는 실행 순서입니다: %1. %2번째 선택을 할 수 없습니다. 그 자리에서 할 수 있는 선택: %3.</translation>
    </message>
    <message>
        <source>%1 was replaced by another file while it was open. Open it again.</source>
        <translation>파일이 열려 있는 동안 다른 파일로 바뀌었습니다. 다시 여세요: %1</translation>
    </message>
    <message>
        <source>The worker program %1 is of another version of Retry Lab. Install both together.</source>
        <translation>worker 프로그램의 버전이 Retry Lab과 다릅니다. 함께 설치하세요: %1</translation>
    </message>
    <message numerus="yes">
        <source>A worker gave no sign of life for %n seconds and was ended.</source>
        <translation>
            <numerusform>worker가 %n초 동안 아무 응답이 없어 종료했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is damaged: SQLite cannot read it. Open another lab file, or make a new one.</source>
        <translation>파일이 손상되어 SQLite가 읽을 수 없습니다. 다른 실험 파일을 열거나 새로 만드세요: %1</translation>
    </message>
    <message>
        <source>This Qt has an SQLite of its own. Retry Lab needs a Qt that uses the system&apos;s, as Debian&apos;s does.</source>
        <translation>이 Qt에는 SQLite가 따로 들어 있습니다. Retry Lab에는 Debian의 Qt처럼 시스템의 SQLite를 쓰는 Qt가 필요합니다.</translation>
    </message>
    <message>
        <source>%1 could not be started.</source>
        <translation>%1: 실행할 수 없습니다.</translation>
    </message>
    <message>
        <source>To attack a program, Retry Lab must hold it before it changes a file. That takes a Linux that allows it.</source>
        <translation>프로그램을 공격하려면 파일이 바뀌기 직전에 프로그램을 멈춰 세워야 하는데, 이를 허용하는 Linux에서만 할 수 있습니다.</translation>
    </message>
    <message>
        <source>Cannot start a worker: too many open files. Use fewer workers or raise the limit (ulimit -n).</source>
        <translation>열린 파일이 너무 많아 worker를 시작할 수 없습니다. worker 수를 줄이거나 한도(ulimit -n)를 높이세요.</translation>
    </message>
    <message>
        <source>Cannot start a worker: too many processes. Close other programs or raise the limit (ulimit -u).</source>
        <translation>프로세스가 너무 많아 worker를 시작할 수 없습니다. 다른 프로그램을 닫거나 한도(ulimit -u)를 높이세요.</translation>
    </message>
    <message>
        <source>Cannot start a worker: the system is out of memory or file handles. Close other programs. (%1)</source>
        <translation>시스템의 메모리나 파일 핸들이 부족해 worker를 시작할 수 없습니다. 다른 프로그램을 닫으세요. (%1)</translation>
    </message>
</context>
<context>
    <name>Event</name>
    <message>
        <source>%1 failed: %2</source>
        <translation>%1 실패: %2</translation>
    </message>
    <message>
        <source>%1: found, result %2</source>
        <translation>%1: 기록 있음, 결과 %2</translation>
    </message>
    <message>
        <source>%1: no record</source>
        <translation>%1: 기록 없음</translation>
    </message>
    <message>
        <source>%1: job %2, not committed yet</source>
        <translation>%1: 작업 %2, 아직 커밋 전</translation>
    </message>
    <message>
        <source>%1: job %2, committed</source>
        <translation>%1: 작업 %2, 커밋됨</translation>
    </message>
    <message>
        <source>%1: not committed yet</source>
        <translation>%1: 아직 커밋 전</translation>
    </message>
    <message>
        <source>%1: committed</source>
        <translation>%1: 커밋됨</translation>
    </message>
    <message>
        <source>%1: done</source>
        <translation>%1: 완료</translation>
    </message>
    <message>
        <source>The run starts.</source>
        <translation>실행을 시작합니다.</translation>
    </message>
    <message>
        <source>Client %1 sends %2 “%3”, try %4.</source>
        <translation>클라이언트 %1: %2 “%3” 전송, %4 번째 시도.</translation>
    </message>
    <message>
        <source>Worker process %1 is there.</source>
        <translation>worker 프로세스 %1: 준비됨.</translation>
    </message>
    <message>
        <source>Worker %1 has the request of client %2.</source>
        <translation>worker %1: 클라이언트 %2의 요청을 받음.</translation>
    </message>
    <message>
        <source>Worker %1 is before %2.</source>
        <translation>worker %1: %2 직전.</translation>
    </message>
    <message>
        <source>Worker %1 waits for the write lock: %2.</source>
        <translation>worker %1: 쓰기 잠금을 기다림: %2.</translation>
    </message>
    <message>
        <source>%1 reaches client %2.</source>
        <translation>%1: 클라이언트 %2에 도착.</translation>
    </message>
    <message>
        <source>Worker %1 ended by itself.</source>
        <translation>worker %1: 스스로 끝남.</translation>
    </message>
    <message>
        <source>The files on disk as the kill left them, before anything opened them.</source>
        <translation>강제 종료 직후의 디스크 파일. 아직 아무도 열지 않았습니다.</translation>
    </message>
    <message>
        <source>Client %1 got no reply in time.</source>
        <translation>클라이언트 %1: 제때 응답을 받지 못함.</translation>
    </message>
    <message>
        <source>Client %1 gives up.</source>
        <translation>클라이언트 %1: 포기함.</translation>
    </message>
    <message>
        <source>The completion records were deleted.</source>
        <translation>완료 기록을 지웠습니다.</translation>
    </message>
    <message>
        <source>Another program changed the lab file.</source>
        <translation>다른 프로그램이 실험 파일을 바꾸었습니다.</translation>
    </message>
    <message>
        <source>Nothing is left to do. The lab file is corrupt.</source>
        <translation>모두 끝났습니다. 실험 파일이 손상되었습니다.</translation>
    </message>
    <message>
        <source>write pages back into the database (%1)</source>
        <translation>원래 페이지를 데이터베이스에 복원(%1)</translation>
    </message>
    <message>
        <source>For that SQLite had to: %1.</source>
        <translation>이때 SQLite가 한 일: %1.</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>Worker %1, inside %2, before file operation %3: %4.</source>
        <translation>worker %1: %2 안, 파일 연산 %3 직전: %4.</translation>
    </message>
    <message>
        <source>It will be on its way for %1 ms.</source>
        <translation>가는 데 %1 ms가 걸립니다.</translation>
    </message>
    <message>
        <source>%1 reaches client %2 late: it no longer waits.</source>
        <translation>%1: 클라이언트 %2에 늦게 도착. 더는 기다리지 않습니다.</translation>
    </message>
    <message>
        <source>%1 cannot be read: corrupt</source>
        <translation>%1 읽을 수 없음(손상)</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>records</source>
        <translation>완료 기록</translation>
    </message>
    <message>
        <source>Before this, a simulated power cut, after file operation %1 of %2. Commits acknowledged by then: %3.</source>
        <translation>그 전에 모의 전원 차단이 있었습니다. 파일 연산 %2개 중 %1개를 마친 뒤이며, 그때까지 완료했다고 응답한 커밋은 %3건입니다.</translation>
    </message>
    <message>
        <source>SQLite could not open what it left.</source>
        <translation>SQLite는 전원 차단이 남긴 파일을 열지 못했습니다.</translation>
    </message>
    <message>
        <source>SQLite opened what it left and read: %1.</source>
        <translation>SQLite가 전원 차단이 남긴 파일을 열어 읽은 내용: %1.</translation>
    </message>
    <message>
        <source>It changed no file for that.</source>
        <translation>이때 바꾼 파일은 없습니다.</translation>
    </message>
    <message>
        <source>%1: the lease had run out, key taken over</source>
        <translation>%1: 임대 기간이 끝나 키를 넘겨받음</translation>
    </message>
    <message>
        <source>%1: another was quicker</source>
        <translation>%1: 다른 시도가 먼저 예약함</translation>
    </message>
    <message>
        <source>%1: found, in progress</source>
        <translation>%1: 기록 있음, 처리 중</translation>
    </message>
    <message>
        <source> (the lease has %1 s left)</source>
        <translation> (임대 기간 %1초 남음)</translation>
    </message>
    <message>
        <source>send a mail to %1</source>
        <translation>%1에게 메일 보내기</translation>
    </message>
    <message>
        <source>send message %1 to %2</source>
        <translation>%2에게 메시지 %1 보내기</translation>
    </message>
    <message>
        <source>charge for %1, without a key</source>
        <translation>%1 결제, 번호 없음</translation>
    </message>
    <message>
        <source>charge for %1, with the key %2</source>
        <translation>%1 결제, 번호 %2</translation>
    </message>
    <message>
        <source>known already, number %1, nothing done again</source>
        <translation>이미 아는 요청(%1번), 다시 하지 않음</translation>
    </message>
    <message>
        <source>done outside, number %1</source>
        <translation>처리함(%1번)</translation>
    </message>
    <message>
        <source>%1; whether it was done is not known</source>
        <translation>%1. 처리되었는지는 알 수 없음</translation>
    </message>
    <message>
        <source>%1; nothing was done</source>
        <translation>%1. 아무것도 처리되지 않음</translation>
    </message>
    <message>
        <source>%1: message %2</source>
        <translation>%1: 메시지 %2</translation>
    </message>
    <message>
        <source>%1: no message waits</source>
        <translation>%1: 기다리는 메시지 없음</translation>
    </message>
    <message>
        <source>%1: message %2, not committed yet</source>
        <translation>%1: 메시지 %2, 아직 커밋 전</translation>
    </message>
    <message>
        <source>%1: message %2, committed</source>
        <translation>%1: 메시지 %2, 커밋됨</translation>
    </message>
    <message>
        <source>The relay&apos;s process %1 is there.</source>
        <translation>전달 프로세스 %1: 준비됨.</translation>
    </message>
    <message>
        <source>The relay %1 is before %2.</source>
        <translation>전달 프로세스 %1: %2 직전.</translation>
    </message>
    <message>
        <source>The relay %1 waits for the write lock: %2.</source>
        <translation>전달 프로세스 %1: 쓰기 잠금을 기다림: %2.</translation>
    </message>
    <message>
        <source>The records that had been kept for as long as records are kept were deleted: %1.</source>
        <translation>보관 기간이 지난 완료 기록을 지웠습니다: %1개.</translation>
    </message>
    <message>
        <source>The services outside are there, process %1.</source>
        <translation>외부 서비스(프로세스 %1): 준비됨.</translation>
    </message>
    <message>
        <source>The relay %1 asks outside: %2.</source>
        <translation>전달 프로세스 %1: 외부 서비스에 요청함: %2.</translation>
    </message>
    <message>
        <source>Worker %1 asks outside: %2.</source>
        <translation>worker %1: 외부 서비스에 요청함: %2.</translation>
    </message>
    <message>
        <source>The service: %1.</source>
        <translation>외부 서비스의 응답: %1.</translation>
    </message>
    <message>
        <source>The services outside, process %1, ended by themselves.</source>
        <translation>외부 서비스(프로세스 %1): 스스로 끝남.</translation>
    </message>
    <message>
        <source>A charge was paid back.</source>
        <translation>결제 하나를 환불했습니다.</translation>
    </message>
    <message>
        <source>Client %1 pauses for %2 before it tries again.</source>
        <translation>클라이언트 %1: %2 쉰 뒤 다시 시도함.</translation>
    </message>
    <message>
        <source>The lab&apos;s clock was set back by %1.</source>
        <translation>실험 시계를 %1 뒤로 돌렸습니다.</translation>
    </message>
    <message>
        <source>The lab&apos;s clock was set forward by %1.</source>
        <translation>실험 시계를 %1 앞으로 돌렸습니다.</translation>
    </message>
    <message>
        <source>The lab file could not be read.</source>
        <translation>실험 파일을 읽지 못했습니다.</translation>
    </message>
    <message>
        <source>Another program changed the lab file %1 times. Only what came of it is kept.</source>
        <translation>다른 프로그램이 실험 파일을 %1번 바꾸었습니다. 그 결과만 남아 있습니다.</translation>
    </message>
    <message>
        <source>%1 failed: %2. The server&apos;s ROLLBACK undid its whole transaction.</source>
        <translation>%1 실패: %2. 서버가 ROLLBACK으로 트랜잭션 전체를 되돌렸습니다.</translation>
    </message>
    <message>
        <source>%1 is lost on its way to client %2.</source>
        <translation>%1: 클라이언트 %2에 가는 도중 사라짐.</translation>
    </message>
    <message>
        <source>The lab file was read: %1.</source>
        <translation>실험 파일에서 읽은 내용: %1.</translation>
    </message>
    <message>
        <source>The relay never came to the kill point: its round ended before.</source>
        <translation>전달 프로세스가 종료 지점에 이르지 않았습니다. 그 전에 한 차례가 끝났습니다.</translation>
    </message>
    <message>
        <source>The worker never came to the kill point: its answer was known before, or it did fewer file operations there.</source>
        <translation>worker가 종료 지점에 이르지 않았습니다. 그 전에 응답이 정해졌거나, 그 단계의 파일 연산이 더 적었습니다.</translation>
    </message>
    <message>
        <source>The worker never came to the kill point: its answer was known before.</source>
        <translation>worker가 종료 지점에 이르지 않았습니다. 그 전에 응답이 정해졌습니다.</translation>
    </message>
    <message>
        <source>The relay %1 was killed (%2).</source>
        <translation>전달 프로세스 %1: 강제 종료됨(%2).</translation>
    </message>
    <message>
        <source>Worker %1 was killed by hand (%2).</source>
        <translation>worker %1: 사용자가 강제 종료함(%2).</translation>
    </message>
    <message>
        <source>Worker %1 was killed at the kill point (%2).</source>
        <translation>worker %1: 종료 지점에서 강제 종료됨(%2).</translation>
    </message>
    <message>
        <source>Worker %1 was killed, as the schedule has it (%2).</source>
        <translation>worker %1: 실행 순서에 따라 강제 종료됨(%2).</translation>
    </message>
    <message>
        <source>The services outside, process %1, were killed (%2).</source>
        <translation>외부 서비스(프로세스 %1): 강제 종료됨(%2).</translation>
    </message>
    <message>
        <source>Nothing is left to do.</source>
        <translation>모두 끝났습니다.</translation>
    </message>
    <message>
        <source>The request of client %1, try %2, waits for a worker.</source>
        <translation>클라이언트 %1의 요청(%2 번째 시도)이 worker를 기다립니다.</translation>
    </message>
    <message>
        <source>The request of client %1, try %2, is lost on its way.</source>
        <translation>클라이언트 %1의 요청(%2 번째 시도)이 가는 도중 사라졌습니다.</translation>
    </message>
    <message>
        <source>The reply to client %1, try %2, is doubled: it will come twice.</source>
        <translation>클라이언트 %1에 보낸 응답(%2 번째 시도)이 둘로 늘었습니다. 두 번 도착합니다.</translation>
    </message>
    <message>
        <source>The request of client %1, try %2, is doubled: it will come twice.</source>
        <translation>클라이언트 %1의 요청(%2 번째 시도)이 둘로 늘었습니다. 두 번 도착합니다.</translation>
    </message>
    <message>
        <source>Worker %1 has finished what it does after its answer.</source>
        <translation>Worker %1: 응답한 뒤에 할 일까지 마쳤습니다.</translation>
    </message>
    <message>
        <source>The reply to client %1, try %2, is held back.</source>
        <translation>클라이언트 %1에 보낸 응답(%2 번째 시도)을 붙잡아 두었습니다.</translation>
    </message>
    <message>
        <source>The request of client %1, try %2, is held back.</source>
        <translation>클라이언트 %1의 요청(%2 번째 시도)을 붙잡아 두었습니다.</translation>
    </message>
    <message>
        <source>does the cache know %1?</source>
        <translation>캐시에 번호가 있는지 확인: %1</translation>
    </message>
    <message>
        <source>keep %1 in the cache, with result %2</source>
        <translation>캐시에 번호 보관: %1, 결과 %2</translation>
    </message>
    <message>
        <source>the number is known, result %1</source>
        <translation>있는 번호, 결과 %1</translation>
    </message>
    <message>
        <source>the number is not known</source>
        <translation>없는 번호</translation>
    </message>
    <message>
        <source>the cache keeps the number, with result %1</source>
        <translation>캐시에 번호를 보관함, 결과 %1</translation>
    </message>
    <message>
        <source>%1: not this one</source>
        <translation>%1: 이 요청이 아님</translation>
    </message>
</context>
<context>
    <name>Experiment</name>
    <message>
        <source>inside %1, before file operation %2</source>
        <translation>%1 안, 파일 연산 %2 직전</translation>
    </message>
    <message>
        <source>asked again after %1</source>
        <translation>%1 뒤에 다시 요청</translation>
    </message>
    <message>
        <source>Only a payload in JSON with two fields or more can come in another order, as %1.</source>
        <translation>필드가 둘 이상인 JSON이어야 순서를 바꿔 보낼 수 있습니다. 예: %1</translation>
    </message>
    <message>
        <source>effect only, then one COMMIT</source>
        <translation>효과만, 재시도는 한 COMMIT</translation>
    </message>
</context>
<context>
    <name>Fate</name>
    <message>
        <source>on disk, made safe by a sync</source>
        <translation>동기화하여 디스크에 있음</translation>
    </message>
    <message>
        <source>on disk, by luck</source>
        <translation>동기화 전이지만 디스크에 있음</translation>
    </message>
    <message>
        <source>torn: a part is on disk</source>
        <translation>일부만 디스크에 있음(찢어진 쓰기)</translation>
    </message>
    <message>
        <source>not on disk</source>
        <translation>디스크에 없음</translation>
    </message>
    <message>
        <source>its file is not there</source>
        <translation>파일 자체가 없음</translation>
    </message>
    <message>
        <source>a part of: %1</source>
        <translation>%1의 일부</translation>
    </message>
    <message numerus="yes">
        <source>%1; and %n more</source>
        <translation>
            <numerusform>%1 외 %n개</numerusform>
        </translation>
    </message>
    <message>
        <source>Syncs had made everything safe.</source>
        <translation>모두 동기화해 둔 상태였습니다.</translation>
    </message>
    <message>
        <source>Everything had reached the disk.</source>
        <translation>모두 디스크에 쓰였습니다.</translation>
    </message>
    <message>
        <source>Only what a sync had made safe was on the disk.</source>
        <translation>동기화한 것만 디스크에 쓰였습니다.</translation>
    </message>
    <message>
        <source>Everything had reached the disk but: %1.</source>
        <translation>다음을 빼고 모두 디스크에 쓰였습니다: %1.</translation>
    </message>
    <message>
        <source>Of what no sync had made safe, only this had reached the disk: %1.</source>
        <translation>동기화하지 않은 것 가운데 다음만 디스크에 쓰였습니다: %1.</translation>
    </message>
</context>
<context>
    <name>Figure</name>
    <message>
        <source>The steps and the kill point</source>
        <translation>단계와 종료 지점</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>일어난 일</translation>
    </message>
    <message>
        <source>The tables</source>
        <translation>표</translation>
    </message>
    <message>
        <source>The outcomes at each kill point</source>
        <translation>종료 지점별 결과</translation>
    </message>
    <message>
        <source>The explanation</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>The schedule, step by step</source>
        <translation>실행 순서</translation>
    </message>
    <message>
        <source>How it can end</source>
        <translation>나올 수 있는 결과</translation>
    </message>
    <message>
        <source>What SQLite asked of the disk</source>
        <translation>SQLite가 디스크에 요청한 연산</translation>
    </message>
    <message>
        <source>What can be left</source>
        <translation>남을 수 있는 상태</translation>
    </message>
    <message>
        <source>Journal modes and levels</source>
        <translation>저널 모드와 synchronous 단계</translation>
    </message>
    <message>
        <source>A worker is killed, and the client asks again</source>
        <translation>worker가 강제 종료되고 클라이언트가 다시 요청할 때</translation>
    </message>
    <message>
        <source>%1: the shortest schedule that breaks it</source>
        <translation>%1: 문제가 드러나는 가장 짧은 실행 순서</translation>
    </message>
    <message>
        <source>%1: no schedule breaks it</source>
        <translation>%1: 어떤 실행 순서에서도 문제가 없음</translation>
    </message>
    <message>
        <source>Two workers have the same request at the same time. Every order of their steps was tried.</source>
        <translation>두 worker가 같은 요청을 동시에 처리합니다. 두 worker의 단계를 가능한 모든 순서로 실행했습니다.</translation>
    </message>
    <message>
        <source>What a power cut can take</source>
        <translation>전원 차단으로 잃을 수 있는 것</translation>
    </message>
    <message>
        <source>Simulated under a stated model: what is written and not synced may be lost, in any part.</source>
        <translation>명시한 모델에 따른 모의 실험입니다. 쓰고 나서 동기화하지 않은 내용은 어느 부분이든 사라질 수 있습니다.</translation>
    </message>
    <message>
        <source>figure needs a file to write: -o FILE.png, .pdf or .svg</source>
        <translation>figure 명령에는 저장할 파일이 필요합니다: -o FILE.png, .pdf 또는 .svg</translation>
    </message>
    <message>
        <source>--scale: “%1” is no whole number from %2 to %3</source>
        <translation>--scale: ‘%1’: %2에서 %3까지의 정수여야 합니다</translation>
    </message>
    <message>
        <source>--width: “%1” is no number of millimetres from %2 to %3</source>
        <translation>--width: ‘%1’: %2에서 %3까지의 밀리미터 값이어야 합니다</translation>
    </message>
    <message>
        <source>--theme: “%1” is none of light, dark, print</source>
        <translation>--theme: ‘%1’: light, dark, print 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>--parts: “%1” is no part of a figure</source>
        <translation>--parts: ‘%1’: 그림에 없는 부분입니다</translation>
    </message>
    <message>
        <source>figure %1 takes one design</source>
        <translation>figure %1 명령은 설계 하나를 받습니다</translation>
    </message>
    <message>
        <source>figure %1 takes nothing more</source>
        <translation>figure %1 명령은 다른 인수를 받지 않습니다</translation>
    </message>
    <message>
        <source>--kill goes with figure check alone</source>
        <translation>--kill은 figure check에만 쓸 수 있습니다</translation>
    </message>
    <message>
        <source>--parts: figure %1 has no part “%2”</source>
        <translation>--parts: figure %1에는 ‘%2’ 부분이 없습니다</translation>
    </message>
    <message>
        <source>Runs an experiment and saves a picture of it for lecture notes.</source>
        <translation>실험을 실행하고 강의 자료용 그림으로 저장합니다.</translation>
    </message>
    <message>
        <source>The picture: a name that ends with .png, .pdf or .svg.</source>
        <translation>그림 파일. 이름이 .png, .pdf, .svg 가운데 하나로 끝나야 합니다.</translation>
    </message>
    <message>
        <source>light, dark, or print, which is in greys.</source>
        <translation>light, dark 또는 회색조인 print.</translation>
    </message>
    <message>
        <source>Width in millimetres.</source>
        <translation>너비(밀리미터).</translation>
    </message>
    <message>
        <source>PNG: how many times 96 pixels an inch, 1 to 4.</source>
        <translation>PNG: 인치당 96픽셀의 배수, 1에서 4까지.</translation>
    </message>
    <message>
        <source>The title; may be empty.</source>
        <translation>제목. 비워도 됩니다.</translation>
    </message>
    <message>
        <source>The words below; may be empty.</source>
        <translation>그림 아래의 설명. 비워도 됩니다.</translation>
    </message>
    <message>
        <source>check: the kill point whose run is drawn.</source>
        <translation>check: 실행 과정을 그릴 종료 지점.</translation>
    </message>
    <message>
        <source>With process ids and measured times, which differ from run to run.</source>
        <translation>실행할 때마다 달라지는 프로세스 번호와 측정 시간도 넣습니다.</translation>
    </message>
    <message>
        <source>The file operations inside the steps</source>
        <translation>단계 안의 파일 연산</translation>
    </message>
    <message>
        <source>A retry that comes when the record is gone</source>
        <translation>완료 기록이 지워진 뒤에 온 재시도</translation>
    </message>
    <message>
        <source>Completion records are kept for %1, and clients may retry for %2.</source>
        <translation>완료 기록의 보관 기간은 %1, 클라이언트의 재시도 허용 기간은 %2입니다.</translation>
    </message>
    <message>
        <source>case</source>
        <translation>경우</translation>
    </message>
    <message>
        <source>What is left (jobs · records)</source>
        <translation>남는 것(작업 · 완료 기록)</translation>
    </message>
    <message>
        <source>How long records are kept, and clients may retry</source>
        <translation>보관 기간과 재시도 허용 기간</translation>
    </message>
    <message>
        <source>The relay, a process of its own:</source>
        <translation>별도의 전달 프로세스:</translation>
    </message>
    <message>
        <source>How it can end (jobs · records), and how many schedules end so</source>
        <translation>나올 수 있는 결과(작업 · 완료 기록)와 그렇게 끝나는 실행 순서의 수</translation>
    </message>
    <message>
        <source>Kills by chance, and how the requests ended</source>
        <translation>무작위 강제 종료와 요청 결과</translation>
    </message>
    <message>
        <source>How the requests ended</source>
        <translation>요청 결과</translation>
    </message>
    <message>
        <source>The relay&apos;s process was killed with %1, not the machine; then another took its place.</source>
        <translation>컴퓨터가 아니라 전달 프로세스를 강제 종료했고(%1), 그 뒤 다른 전달 프로세스가 이어받았습니다.</translation>
    </message>
    <message>
        <source>The worker process was killed with %1, not the machine; then the client asked again.</source>
        <translation>컴퓨터가 아니라 worker 프로세스를 강제 종료했고(%1), 그 뒤 클라이언트가 다시 요청했습니다.</translation>
    </message>
    <message>
        <source>figure: “%1” is none of kill-points, check, compare, schedules, retention, powercut-table</source>
        <translation>figure: ‘%1’: kill-points, check, compare, schedules, retention, powercut-table 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>figure %1 takes two designs</source>
        <translation>figure %1 명령은 설계 둘을 받습니다</translation>
    </message>
    <message>
        <source>kill-points, check DESIGN, compare DESIGN DESIGN, schedules DESIGN, retention or powercut-table</source>
        <translation>kill-points, check DESIGN, compare DESIGN DESIGN, schedules DESIGN, retention 또는 powercut-table</translation>
    </message>
    <message>
        <source>Only these, with commas: fates, periods, rail, timeline, tables, matrix, why, schedule, endings, levels.</source>
        <translation>이 부분만(쉼표로 구분): fates, periods, rail, timeline, tables, matrix, why, schedule, endings, levels.</translation>
    </message>
    <message>
        <source>How it ends after a death in each gap</source>
        <translation>종료 지점마다 죽었을 때의 결과</translation>
    </message>
    <message>
        <source>Possible outcomes (jobs · records)</source>
        <translation>가능한 결과 (작업 · 완료 기록)</translation>
    </message>
</context>
<context>
    <name>FileOp</name>
    <message>
        <source>the database</source>
        <translation>데이터베이스</translation>
    </message>
    <message>
        <source>the journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>the WAL</source>
        <translation>WAL</translation>
    </message>
    <message>
        <source>create %1</source>
        <translation>%1 생성</translation>
    </message>
    <message>
        <source>write %1 bytes at %2 of %3</source>
        <translation>%3 %2부터 %1바이트 쓰기</translation>
    </message>
    <message>
        <source>cut %1 to %2 bytes</source>
        <translation>%1 크기를 %2바이트로 줄이기</translation>
    </message>
    <message>
        <source>(sync of %1 left out)</source>
        <translation>(%1 동기화 생략)</translation>
    </message>
    <message>
        <source>sync %1</source>
        <translation>%1 동기화</translation>
    </message>
    <message>
        <source>sync the folder</source>
        <translation>디렉터리 동기화</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>%1 삭제</translation>
    </message>
</context>
<context>
    <name>Headline</name>
    <message>
        <source>The answer came too late.</source>
        <translation>응답이 너무 늦게 왔습니다.</translation>
    </message>
    <message>
        <source>NEW: the request was done just now.</source>
        <translation>NEW: 요청을 방금 처리했습니다.</translation>
    </message>
    <message>
        <source>REPLAY: the recorded result comes back.</source>
        <translation>REPLAY: 기록해 둔 결과를 돌려받았습니다.</translation>
    </message>
    <message>
        <source>PAYLOAD_CONFLICT: same number, other content. Refused.</source>
        <translation>PAYLOAD_CONFLICT: 번호는 같은데 내용이 달라 거절됐습니다.</translation>
    </message>
    <message>
        <source>BUSY: the file was locked. Nothing was done.</source>
        <translation>BUSY: 파일이 잠겨 있어 처리하지 못했습니다.</translation>
    </message>
    <message>
        <source>KEY_TAKEN: another try has this number.</source>
        <translation>KEY_TAKEN: 다른 시도가 이 번호를 차지했습니다.</translation>
    </message>
    <message>
        <source>IN_PROGRESS: another try has already started this.</source>
        <translation>IN_PROGRESS: 다른 시도가 이미 시작한 요청입니다.</translation>
    </message>
    <message>
        <source>EXPIRED: the request is too old. Refused.</source>
        <translation>EXPIRED: 너무 오래된 요청이라 거절됐습니다.</translation>
    </message>
    <message>
        <source>FAILED: one step did not work.</source>
        <translation>FAILED: 한 단계가 실패했습니다.</translation>
    </message>
    <message>
        <source>The client has its answer.</source>
        <translation>클라이언트가 응답을 받았습니다.</translation>
    </message>
    <message>
        <source>The client has sent the same request again.</source>
        <translation>클라이언트가 같은 요청을 다시 보냈습니다.</translation>
    </message>
    <message>
        <source>The client has sent a request.</source>
        <translation>클라이언트가 요청을 보냈습니다.</translation>
    </message>
    <message>
        <source>No answer came in time.</source>
        <translation>제때 응답이 오지 않았습니다.</translation>
    </message>
    <message>
        <source>The client is about to ask again.</source>
        <translation>클라이언트가 다시 요청하려고 합니다.</translation>
    </message>
    <message>
        <source>The client has given up.</source>
        <translation>클라이언트가 포기했습니다.</translation>
    </message>
    <message>
        <source>The file is locked. The relay has to wait.</source>
        <translation>파일이 잠겨 있어 전달 프로세스가 기다리고 있습니다.</translation>
    </message>
    <message>
        <source>The file is locked. The server has to wait.</source>
        <translation>파일이 잠겨 있어 서버가 기다리고 있습니다.</translation>
    </message>
    <message>
        <source>Completion records were deleted.</source>
        <translation>완료 기록을 지웠습니다.</translation>
    </message>
    <message>
        <source>Another program changed the file.</source>
        <translation>다른 프로그램이 파일을 바꿨습니다.</translation>
    </message>
    <message>
        <source>Its rows are counted too.</source>
        <translation>그 프로그램이 넣은 행도 함께 셉니다.</translation>
    </message>
    <message>
        <source>A request got no answer. Is it safe to ask again?</source>
        <translation>응답이 오지 않았습니다. 다시 요청해도 안전할까요?</translation>
    </message>
    <message>
        <source>Press Run and see.</source>
        <translation>실행을 눌러 확인해 보세요.</translation>
    </message>
    <message>
        <source>One of %1 gaps is fatal.</source>
        <translation>종료 지점 %1곳 중 1곳에서 문제가 생깁니다.</translation>
    </message>
    <message>
        <source>%1 of %2 gaps are fatal.</source>
        <translation>종료 지점 %2곳 중 %1곳에서 문제가 생깁니다.</translation>
    </message>
    <message>
        <source>The server died, and its reply got lost.</source>
        <translation>서버가 죽었고, 응답도 도중에 사라졌습니다.</translation>
    </message>
    <message>
        <source>The server died. The client already had its answer.</source>
        <translation>서버가 죽었지만 클라이언트는 이미 응답을 받았습니다.</translation>
    </message>
    <message>
        <source>The server died in the middle of %1.</source>
        <translation>%1 도중에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died before it wrote anything.</source>
        <translation>아무것도 넣지 못하고 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died after the mail, before COMMIT.</source>
        <translation>메일이 나간 뒤, 커밋하기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died after the charge, before COMMIT.</source>
        <translation>결제가 된 뒤, 커밋하기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died before COMMIT.</source>
        <translation>커밋하기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died between two commits.</source>
        <translation>두 커밋 사이에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died before sending the mail.</source>
        <translation>메일을 보내기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died before charging.</source>
        <translation>결제하기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died after its commit, before its reply.</source>
        <translation>커밋한 뒤, 응답하기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died.</source>
        <translation>서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The relay died.</source>
        <translation>전달 프로세스가 죽었습니다.</translation>
    </message>
    <message>
        <source>Nothing of this request is committed.</source>
        <translation>이 요청으로 커밋된 것은 없습니다.</translation>
    </message>
    <message>
        <source>The relay died. How many mails for this request in the end?</source>
        <translation>전달 프로세스가 죽었습니다. 이 요청의 메일은 모두 몇 통이 될까요?</translation>
    </message>
    <message>
        <source>The server died. How many mails for this request in the end?</source>
        <translation>서버가 죽었습니다. 이 요청의 메일은 모두 몇 통이 될까요?</translation>
    </message>
    <message>
        <source>The server died. How many charges for this request in the end?</source>
        <translation>서버가 죽었습니다. 이 요청의 결제는 모두 몇 번이 될까요?</translation>
    </message>
    <message>
        <source>The server died. How many jobs for this request in the end?</source>
        <translation>서버가 죽었습니다. 이 요청의 작업은 모두 몇 개가 될까요?</translation>
    </message>
    <message>
        <source>Another relay takes its place.</source>
        <translation>다른 전달 프로세스가 이어받습니다.</translation>
    </message>
    <message>
        <source>The client heard nothing and asks again.</source>
        <translation>클라이언트는 응답을 받지 못해 다시 요청합니다.</translation>
    </message>
    <message>
        <source>Job, record and mail are written, but not committed.</source>
        <translation>작업, 완료 기록, 메일을 넣었지만 아직 커밋 전입니다.</translation>
    </message>
    <message>
        <source>Job and record are written, but not committed.</source>
        <translation>작업과 완료 기록을 넣었지만 아직 커밋 전입니다.</translation>
    </message>
    <message>
        <source>The mail is written, but not committed.</source>
        <translation>보낼 메일을 넣었지만 아직 커밋 전입니다.</translation>
    </message>
    <message>
        <source>The job is written, but not committed.</source>
        <translation>작업을 넣었지만 아직 커밋 전입니다.</translation>
    </message>
    <message>
        <source>The record is written, but not committed.</source>
        <translation>완료 기록을 넣었지만 아직 커밋 전입니다.</translation>
    </message>
    <message>
        <source>The server found no record of this request.</source>
        <translation>이 요청의 완료 기록을 찾지 못했습니다.</translation>
    </message>
    <message>
        <source>The server found a record: already done.</source>
        <translation>이미 처리했다는 기록이 있습니다.</translation>
    </message>
    <message>
        <source>The server found a record: in progress.</source>
        <translation>‘처리 중’이라는 기록이 있습니다.</translation>
    </message>
    <message>
        <source>The service knew this number and did nothing new.</source>
        <translation>외부 서비스가 아는 번호여서 다시 처리하지 않았습니다.</translation>
    </message>
    <message>
        <source>The mail has been sent.</source>
        <translation>메일이 나갔습니다.</translation>
    </message>
    <message>
        <source>The charge has been made.</source>
        <translation>결제가 됐습니다.</translation>
    </message>
    <message>
        <source>The relay found a mail to send.</source>
        <translation>전달 프로세스가 보낼 메일을 찾았습니다.</translation>
    </message>
    <message>
        <source>It sends what servers leave in the outbox.</source>
        <translation>서버가 아웃박스에 남긴 메일을 대신 보냅니다.</translation>
    </message>
    <message>
        <source>The mail is sent and marked as sent.</source>
        <translation>메일을 보냈고, 보냈다는 표시도 했습니다.</translation>
    </message>
    <message>
        <source>The mail is sent, but not yet marked as sent.</source>
        <translation>메일은 나갔고, 보냈다는 표시는 아직 없습니다.</translation>
    </message>
    <message>
        <source>The mail is marked as sent, but not yet sent.</source>
        <translation>보냈다고 표시했지만, 메일은 아직 나가지 않았습니다.</translation>
    </message>
    <message>
        <source>1 request, and now %1 jobs.</source>
        <translation>요청은 1개인데 작업이 %1개가 됐습니다.</translation>
    </message>
    <message>
        <source>Job and record were committed together.</source>
        <translation>작업과 완료 기록을 함께 커밋했습니다.</translation>
    </message>
    <message>
        <source>The change is committed.</source>
        <translation>바뀐 내용을 커밋했습니다.</translation>
    </message>
    <message>
        <source>Job and record are both committed.</source>
        <translation>작업과 완료 기록이 모두 커밋됐습니다.</translation>
    </message>
    <message>
        <source>The job is committed. There is no record.</source>
        <translation>작업은 커밋됐고, 완료 기록은 없습니다.</translation>
    </message>
    <message>
        <source>The record says “in progress”. There is no job.</source>
        <translation>기록은 ‘처리 중’이고, 작업은 없습니다.</translation>
    </message>
    <message>
        <source>The record is committed. There is no job.</source>
        <translation>완료 기록은 커밋됐고, 작업은 없습니다.</translation>
    </message>
    <message>
        <source>A step did not work: the transaction was rolled back.</source>
        <translation>한 단계가 실패해 트랜잭션을 되돌렸습니다.</translation>
    </message>
    <message>
        <source>A step did not work.</source>
        <translation>한 단계가 실패했습니다.</translation>
    </message>
    <message>
        <source>The server has the write lock.</source>
        <translation>서버가 쓰기 잠금을 잡았습니다.</translation>
    </message>
    <message>
        <source>A transaction is open, with no lock yet.</source>
        <translation>트랜잭션을 열었습니다. 잠금은 아직 잡지 않았습니다.</translation>
    </message>
    <message>
        <source>Nobody else can see this yet.</source>
        <translation>다른 서버에는 아직 보이지 않습니다.</translation>
    </message>
    <message>
        <source>The server keeps the result in its memory.</source>
        <translation>서버가 결과를 메모리에 적어 두었습니다.</translation>
    </message>
    <message>
        <source>The reply is on its way.</source>
        <translation>서버가 응답을 보냈습니다.</translation>
    </message>
    <message>
        <source>The client asked again, and there is only one.</source>
        <translation>다시 요청했는데도 하나뿐입니다.</translation>
    </message>
    <message>
        <source>1 request, 1 job. The mail still waits in the outbox.</source>
        <translation>요청 1개에 작업 1개, 메일은 아직 아웃박스에 있습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 mail: sent once.</source>
        <translation>요청 1개에 메일 1통, 한 번만 처리됐습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 job: done once.</source>
        <translation>요청 1개에 작업 1개, 한 번만 처리됐습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 charge: made once.</source>
        <translation>요청 1개에 결제 1번, 한 번만 처리됐습니다.</translation>
    </message>
    <message>
        <source>The server found no record, so it did the job again.</source>
        <translation>완료 기록이 없어 작업을 또 처리했습니다.</translation>
    </message>
    <message>
        <source>The server never looked for a record.</source>
        <translation>서버가 완료 기록을 확인하지 않았습니다.</translation>
    </message>
    <message>
        <source>1 request, 2 mails: sent twice.</source>
        <translation>요청 1개에 메일 2통, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, %1 mails: sent %1 times.</source>
        <translation>요청 1개에 메일 %1통, 중복입니다.</translation>
    </message>
    <message>
        <source>It had been done once before the kill.</source>
        <translation>죽기 전에 이미 한 번 처리했기 때문입니다.</translation>
    </message>
    <message>
        <source>1 request, 2 charges: charged twice.</source>
        <translation>요청 1개에 결제 2번, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, %1 charges: charged %1 times.</source>
        <translation>요청 1개에 결제 %1번, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, 2 jobs: done twice.</source>
        <translation>요청 1개에 작업 2개, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, %1 jobs: done %1 times.</source>
        <translation>요청 1개에 작업 %1개, 중복입니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done.</source>
        <translation>클라이언트는 처리됐다는 응답을 받았습니다.</translation>
    </message>
    <message>
        <source>The record says “in progress”, but nobody works on it.</source>
        <translation>기록은 ‘처리 중’인데 처리하는 서버가 없습니다.</translation>
    </message>
    <message>
        <source>1 request, 0 mails: lost.</source>
        <translation>요청 1개에 메일 0통, 유실입니다.</translation>
    </message>
    <message>
        <source>1 request, 0 charges: lost.</source>
        <translation>요청 1개에 결제 0번, 유실입니다.</translation>
    </message>
    <message>
        <source>1 request, 0 jobs: lost.</source>
        <translation>요청 1개에 작업 0개, 유실입니다.</translation>
    </message>
    <message>
        <source>Half done: the record still says “in progress”.</source>
        <translation>기록이 아직 ‘처리 중’에 머물러 있습니다.</translation>
    </message>
    <message>
        <source>Half done: a mail, but no job.</source>
        <translation>메일은 나갔는데 작업이 없습니다.</translation>
    </message>
    <message>
        <source>Half done: a charge, but no job.</source>
        <translation>결제는 됐는데 작업이 없습니다.</translation>
    </message>
    <message>
        <source>Half done: a job, but no record.</source>
        <translation>작업은 있는데 완료 기록이 없습니다.</translation>
    </message>
    <message>
        <source>Ask again, and it could be done twice.</source>
        <translation>다시 요청하면 또 처리될 수 있습니다.</translation>
    </message>
    <message>
        <source>Half done: a record, but no job.</source>
        <translation>완료 기록은 있는데 작업이 없습니다.</translation>
    </message>
    <message>
        <source>Half done: a job, but no mail.</source>
        <translation>작업은 있는데 메일이 나가지 않았습니다.</translation>
    </message>
    <message>
        <source>Half done: a job, but no charge.</source>
        <translation>작업은 있는데 결제가 되지 않았습니다.</translation>
    </message>
    <message>
        <source>The lab file is damaged.</source>
        <translation>실험 파일이 손상됐습니다.</translation>
    </message>
    <message>
        <source>%2 requests, each done once.</source>
        <translation>요청 %2개가 모두 한 번씩 처리됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: mail sent more than once.</source>
        <translation>요청 %2개 중 %1개에서 메일 중복이 생겼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: charged more than once.</source>
        <translation>요청 %2개 중 %1개에서 결제 중복이 생겼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: done more than once.</source>
        <translation>요청 %2개 중 %1개에서 작업 중복이 생겼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: mail lost.</source>
        <translation>요청 %2개 중 %1개에서 메일 유실이 생겼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: charge lost.</source>
        <translation>요청 %2개 중 %1개에서 결제 유실이 생겼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: job lost.</source>
        <translation>요청 %2개 중 %1개에서 작업 유실이 생겼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: only half done.</source>
        <translation>요청 %2개 중 %1개는 일부만 처리됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: not done.</source>
        <translation>요청 %2개 중 %1개는 처리되지 않았습니다.</translation>
    </message>
    <message>
        <source>%1: no gap is fatal</source>
        <translation>%1: 문제가 생기는 종료 지점 없음</translation>
    </message>
    <message>
        <source>%1: %2 of %3 gaps fatal</source>
        <translation>%1: 종료 지점 %3곳 중 %2곳에서 문제</translation>
    </message>
    <message>
        <source>Killed %1: %2.</source>
        <translation>%1에 종료: %2.</translation>
    </message>
    <message>
        <source>No gap is fatal in either design.</source>
        <translation>두 설계 모두 문제가 생기는 종료 지점이 없습니다.</translation>
    </message>
    <message>
        <source>Both designs have fatal gaps.</source>
        <translation>두 설계 모두 문제가 생기는 종료 지점이 있습니다.</translation>
    </message>
    <message>
        <source>One design has a fatal gap, the other has none.</source>
        <translation>한 설계에만 문제가 생기는 종료 지점이 있습니다.</translation>
    </message>
    <message>
        <source>The client has asked again, by another number.</source>
        <translation>클라이언트가 다른 번호로 다시 요청했습니다.</translation>
    </message>
    <message>
        <source>The client has sent the same number again, with another text.</source>
        <translation>클라이언트가 같은 번호로, 다르게 적은 내용을 다시 보냈습니다.</translation>
    </message>
    <message>
        <source>1 item, and now %1 jobs.</source>
        <translation>항목은 1개인데 작업이 %1개가 됐습니다.</translation>
    </message>
    <message>
        <source>1 request, %1 items: each done once.</source>
        <translation>요청 1개의 항목 %1개가 모두 한 번씩 처리됐습니다.</translation>
    </message>
    <message>
        <source>1 request: %1 of its %2 items done more than once.</source>
        <translation>요청 1개의 항목 %2개 중 %1개가 중복입니다.</translation>
    </message>
    <message>
        <source>1 request: %1 of its %2 items lost.</source>
        <translation>요청 1개의 항목 %2개 중 %1개가 유실됐습니다.</translation>
    </message>
    <message>
        <source>Half done: %1 of its %2 items.</source>
        <translation>항목 %2개 중 %1개만 처리됐습니다.</translation>
    </message>
    <message>
        <source>But its client had an answer before the power cut. If it does not ask again, the job is lost.</source>
        <translation>하지만 이 클라이언트는 전원이 끊기기 전에 이미 응답을 받았습니다. 다시 요청하지 않으면 작업은 유실됩니다.</translation>
    </message>
    <message>
        <source>Client %1 has sent the same request again.</source>
        <translation>클라이언트 %1: 같은 요청을 다시 보냈습니다.</translation>
    </message>
    <message>
        <source>Client %1 has asked again, by another number.</source>
        <translation>클라이언트 %1: 다른 번호로 다시 요청했습니다.</translation>
    </message>
    <message>
        <source>Client %1 has sent the same number again, with another text.</source>
        <translation>클라이언트 %1: 같은 번호로, 다르게 적은 내용을 다시 보냈습니다.</translation>
    </message>
    <message>
        <source>Client %1 has sent a request.</source>
        <translation>클라이언트 %1: 요청을 보냈습니다.</translation>
    </message>
    <message>
        <source>Client %1 has given up.</source>
        <translation>클라이언트 %1: 포기했습니다.</translation>
    </message>
    <message>
        <source>Client %1: %2</source>
        <translation>클라이언트 %1: %2</translation>
    </message>
    <message>
        <source>The reply got lost. The client heard nothing.</source>
        <translation>응답이 사라졌습니다. 클라이언트는 아무것도 받지 못했습니다.</translation>
    </message>
    <message>
        <source>The same answer came once more.</source>
        <translation>같은 응답이 한 번 더 왔습니다.</translation>
    </message>
    <message>
        <source>NEW: “done”, says the server. The job is not committed yet.</source>
        <translation>NEW: 서버는 처리했다고 답했습니다. 작업은 아직 커밋되지 않았습니다.</translation>
    </message>
    <message>
        <source>The same request came once more.</source>
        <translation>같은 요청이 한 번 더 왔습니다.</translation>
    </message>
    <message>
        <source>Another worker is at work on it.</source>
        <translation>다른 worker가 이미 처리하고 있습니다.</translation>
    </message>
    <message>
        <source>A request came whose client has its answer.</source>
        <translation>클라이언트가 이미 응답을 받은 요청이 이제야 왔습니다.</translation>
    </message>
    <message>
        <source>A request came whose client has given up.</source>
        <translation>클라이언트가 포기한 요청이 이제야 왔습니다.</translation>
    </message>
    <message>
        <source>The request got lost. The server never saw it.</source>
        <translation>요청이 사라졌습니다. 서버는 요청을 보지 못했습니다.</translation>
    </message>
    <message>
        <source>The reply will come twice.</source>
        <translation>응답이 두 번 올 것입니다.</translation>
    </message>
    <message>
        <source>The request will come twice.</source>
        <translation>요청이 두 번 올 것입니다.</translation>
    </message>
    <message>
        <source>The server had answered, and died before it was done.</source>
        <translation>서버는 이미 응답했지만, 일을 다 마치기 전에 죽었습니다.</translation>
    </message>
    <message>
        <source>The reply is held back. The client hears nothing.</source>
        <translation>응답을 붙잡아 두었습니다. 클라이언트는 아무것도 받지 못합니다.</translation>
    </message>
    <message>
        <source>The request is held back. The server has not seen it.</source>
        <translation>요청을 붙잡아 두었습니다. 서버는 아직 요청을 보지 못했습니다.</translation>
    </message>
    <message>
        <source>A message is still held back. Let it arrive, and see.</source>
        <translation>붙잡아 둔 메시지가 아직 남았습니다. 도착시켜 보세요.</translation>
    </message>
    <message>
        <source>The server died after telling the cache, before COMMIT.</source>
        <translation>캐시에 번호를 넣은 뒤, 커밋하기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>The server died before telling the cache.</source>
        <translation>캐시에 번호를 넣기 전에 서버가 죽었습니다.</translation>
    </message>
    <message>
        <source>It goes on where the last try stopped.</source>
        <translation>지난 시도가 멈춘 곳부터 이어서 합니다.</translation>
    </message>
    <message>
        <source>The server found this request&apos;s job: already done.</source>
        <translation>이 요청의 작업이 있습니다. 이미 처리했습니다.</translation>
    </message>
    <message>
        <source>The cache knows this number: already done.</source>
        <translation>캐시에 이 번호가 있습니다. 이미 처리했습니다.</translation>
    </message>
    <message>
        <source>The cache does not know this number.</source>
        <translation>캐시에 이 번호가 없습니다.</translation>
    </message>
    <message>
        <source>The cache keeps the number.</source>
        <translation>캐시에 번호를 넣었습니다.</translation>
    </message>
    <message>
        <source>The job is committed, and its number with it.</source>
        <translation>작업을 요청 번호와 함께 커밋했습니다.</translation>
    </message>
    <message>
        <source>The client asks again after %1. Records are kept for %2.</source>
        <translation>클라이언트는 %1 뒤에 다시 요청합니다. 기록은 %2 동안 보관됩니다.</translation>
    </message>
    <message>
        <source>The record had been deleted, so the server did the job again.</source>
        <translation>완료 기록이 지워진 뒤여서 작업을 또 처리했습니다.</translation>
    </message>
    <message>
        <source>Only kills were tested. A race or a message fault may still cause a failure.</source>
        <translation>종료만 시험했습니다. 경쟁 조건이나 메시지 장애로는 실패할 수도 있습니다.</translation>
    </message>
    <message>
        <source>Incomplete: %1 of %2 kill points tested.</source>
        <translation>미완료: 종료 지점 %2개 중 %1개만 시험했습니다.</translation>
    </message>
    <message>
        <source>Not done at %1 of %2 kill points.</source>
        <translation>종료 지점 %2개 중 %1개에서 처리되지 않았습니다.</translation>
    </message>
    <message>
        <source>Done once, but the client gets no result at %1 of %2 kill points.</source>
        <translation>한 번 처리되었지만, 종료 지점 %2개 중 %1개에서 클라이언트가 결과를 받지 못합니다.</translation>
    </message>
    <message>
        <source>Done once at each of the %1 kill points.</source>
        <translation>종료 지점 %1개 모두에서 한 번 처리되었습니다.</translation>
    </message>
    <message>
        <source>1 request, %1 charges, %2 refunded.</source>
        <translation>요청 1개, 결제 %1건, 환불 %2건.</translation>
    </message>
    <message>
        <source>Race condition: two workers passed the lookup before either had finished.</source>
        <translation>경쟁 조건: 두 worker 모두 상대가 끝나기 전에 조회를 통과했습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 job, but %1 records.</source>
        <translation>요청 1개, 작업 1개, 그러나 완료 기록은 %1개.</translation>
    </message>
    <message>
        <source>1 request, 0 jobs: not done.</source>
        <translation>요청 1개, 작업 0개: 처리되지 않았습니다.</translation>
    </message>
    <message>
        <source>But a client gave up without receiving the result.</source>
        <translation>하지만 클라이언트가 결과를 받지 못한 채 포기했습니다.</translation>
    </message>
    <message>
        <source>No process was killed, so this run does not test recovery.</source>
        <translation>종료된 프로세스가 없으므로 이 실행은 복구를 시험하지 않았습니다.</translation>
    </message>
    <message>
        <source>Not safe: reconciliation had to correct the charges.</source>
        <translation>안전하지 않습니다: 대사로 결제를 바로잡아야 했습니다.</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>예</translation>
    </message>
    <message>
        <source>no</source>
        <translation>아니요</translation>
    </message>
    <message>
        <source>jobs and records</source>
        <translation>작업과 완료 기록</translation>
    </message>
    <message>
        <source>jobs</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>records</source>
        <translation>완료 기록</translation>
    </message>
    <message>
        <source>mails sent</source>
        <translation>보낸 메일</translation>
    </message>
    <message>
        <source>charges made</source>
        <translation>이루어진 결제</translation>
    </message>
    <message>
        <source>charges paid back</source>
        <translation>환불한 결제</translation>
    </message>
    <message>
        <source>messages that wait in the outbox</source>
        <translation>아웃박스에서 기다리는 메시지</translation>
    </message>
    <message>
        <source>verdict</source>
        <translation>판정</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>응답</translation>
    </message>
    <message>
        <source>clients answered NEW</source>
        <translation>NEW로 응답받은 클라이언트</translation>
    </message>
    <message>
        <source>clients answered REPLAY</source>
        <translation>REPLAY로 응답받은 클라이언트</translation>
    </message>
    <message>
        <source>possible orders</source>
        <translation>가능한 순서</translation>
    </message>
    <message>
        <source>orders that end badly</source>
        <translation>잘못 끝나는 순서</translation>
    </message>
    <message>
        <source>syncs for each commit</source>
        <translation>커밋당 동기화 횟수</translation>
    </message>
    <message>
        <source>a commit that a client was told of can be lost</source>
        <translation>완료했다고 응답한 커밋을 잃을 수 있는지</translation>
    </message>
    <message>
        <source>the database can be damaged</source>
        <translation>데이터베이스가 손상될 수 있는지</translation>
    </message>
    <message>
        <source>Different disks that a cut of the power can leave, each opened by SQLite: %1.</source>
        <translation>전원이 꺼질 때 남을 수 있는 서로 다른 디스크 상태를 SQLite로 하나씩 열어 보았습니다: %1가지.</translation>
    </message>
    <message>
        <source>The power cut is simulated under a stated model; no machine was switched off.</source>
        <translation>전원 차단은 명시한 모델에 따른 모의 실험이며, 실제로 컴퓨터를 끄지는 않았습니다.</translation>
    </message>
    <message>
        <source>Some orders end badly</source>
        <translation>잘못 끝나는 순서가 있습니다</translation>
    </message>
    <message>
        <source>No order ends badly</source>
        <translation>어떤 순서로도 잘못되지 않습니다</translation>
    </message>
    <message>
        <source>Orders in which the workers could take their steps: %1. Of these end badly: %2.</source>
        <translation>worker들의 단계가 섞일 수 있는 순서는 %1가지이고, 그 가운데 %2가지가 잘못 끝납니다.</translation>
    </message>
    <message>
        <source>no prediction</source>
        <translation>예측하지 않음</translation>
    </message>
    <message>
        <source>none of them</source>
        <translation>해당하는 것 없음</translation>
    </message>
    <message>
        <source>an object in braces is wanted here</source>
        <translation>여기에는 중괄호로 묶은 객체가 있어야 합니다</translation>
    </message>
    <message>
        <source>a text is wanted here</source>
        <translation>여기에는 글이 있어야 합니다</translation>
    </message>
    <message>
        <source>a name of letters, digits, “-” and “_” is wanted here</source>
        <translation>여기에는 영문자, 숫자, ‘-’, ‘_’로 된 이름이 있어야 합니다</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2 is wanted here</source>
        <translation>여기에는 %1부터 %2까지의 정수가 있어야 합니다</translation>
    </message>
    <message>
        <source>true or false is wanted here</source>
        <translation>여기에는 true나 false가 있어야 합니다</translation>
    </message>
    <message>
        <source>a list in brackets is wanted here</source>
        <translation>여기에는 대괄호로 묶은 목록이 있어야 합니다</translation>
    </message>
    <message>
        <source>“%1” is no field here</source>
        <translation>‘%1’: 여기에 쓸 수 없는 항목입니다</translation>
    </message>
    <message>
        <source>%1 is no ordinary file.</source>
        <translation>일반 파일이 아닙니다: %1</translation>
    </message>
    <message>
        <source>%1 is too large: more than %2 kB.</source>
        <translation>%1: %2kB를 넘어 너무 큽니다.</translation>
    </message>
    <message>
        <source>%1, line %2, column %3: this is no JSON</source>
        <translation>%1, %2행 %3열: JSON이 아닙니다</translation>
    </message>
    <message>
        <source>journal %1, synchronous %2</source>
        <translation>저널 %1, synchronous %2</translation>
    </message>
    <message>
        <source>killed %1</source>
        <translation>종료 지점 %1</translation>
    </message>
    <message>
        <source>killed: %1</source>
        <translation>종료 지점: %1</translation>
    </message>
    <message>
        <source>retry: %1</source>
        <translation>재시도: %1</translation>
    </message>
    <message>
        <source>the question “%1” cannot be graded: the runs do not show what it asks for</source>
        <translation>채점할 수 없는 문제입니다: ‘%1’. 묻는 것이 실행 결과에 나타나지 않습니다</translation>
    </message>
    <message>
        <source>the question “%1” has no right answer</source>
        <translation>문제 ‘%1’: 맞는 답이 없습니다</translation>
    </message>
    <message>
        <source>every answer to the question “%1” is right</source>
        <translation>문제 ‘%1’: 어떤 답을 해도 맞습니다</translation>
    </message>
    <message>
        <source>the prose claims that %1 is %2; the run showed %3</source>
        <translation>%1: 본문에 적힌 값은 %2, 실행 결과는 %3입니다</translation>
    </message>
    <message>
        <source>the runs do not show {%1}</source>
        <translation>실행 결과에 {%1}이 나타나지 않습니다</translation>
    </message>
    <message>
        <source>“%1” is not a design</source>
        <translation>‘%1’: 그런 설계가 없습니다</translation>
    </message>
    <message>
        <source>“%1” is not known here</source>
        <translation>‘%1’: 여기에 쓸 수 없는 값입니다</translation>
    </message>
    <message>
        <source>“%1” is no kill point of %2</source>
        <translation>‘%1’: %2에 없는 종료 지점입니다</translation>
    </message>
    <message>
        <source>“%1” is no step of %2, or there is “kill” too</source>
        <translation>‘%1’: %2에 없는 단계이거나 ‘kill’과 함께 쓰였습니다</translation>
    </message>
    <message>
        <source>only processes can go on</source>
        <translation>이어서 할 일은 프로세스 실행에만 정할 수 있습니다</translation>
    </message>
    <message>
        <source>“%1” was there before</source>
        <translation>‘%1’: 앞에 이미 나왔습니다</translation>
    </message>
    <message>
        <source>“%1” is no run of this lesson</source>
        <translation>‘%1’: 이 수업에 없는 실행입니다</translation>
    </message>
    <message>
        <source>“%1” is no moment of the run %2; there are %3</source>
        <translation>‘%1’: 실행 %2에 없는 시점입니다. 쓸 수 있는 시점은 %3입니다</translation>
    </message>
    <message>
        <source>“%1” cannot be known there; there are %2</source>
        <translation>‘%1’: 거기서는 알 수 없습니다. 알 수 있는 것은 %2입니다</translation>
    </message>
    <message>
        <source>“run.moment.fact” is wanted here</source>
        <translation>여기에는 ‘실행.시점.항목’ 꼴의 이름이 있어야 합니다</translation>
    </message>
    <message>
        <source>“%1” is no value of %2</source>
        <translation>‘%1’: %2의 값이 될 수 없습니다</translation>
    </message>
    <message>
        <source>“%1” is no run of this lesson in which a process can be killed</source>
        <translation>‘%1’: 프로세스를 종료할 수 있는 실행이 이 수업에 없습니다</translation>
    </message>
    <message>
        <source>at least two different runs are wanted here</source>
        <translation>여기에는 서로 다른 실행이 둘 이상 있어야 합니다</translation>
    </message>
    <message>
        <source>the text of the question “%1” is missing</source>
        <translation>문제 ‘%1’의 글이 없습니다</translation>
    </message>
    <message>
        <source>the question “%1” needs a model answer: “### answer”</source>
        <translation>문제 ‘%1’에는 모범 답안이 있어야 합니다: “### answer”</translation>
    </message>
    <message>
        <source>“%1” is no question of this lesson</source>
        <translation>‘%1’: 이 수업에 없는 문제입니다</translation>
    </message>
    <message>
        <source>%1 is for a newer Retry Lab.</source>
        <translation>더 새로운 Retry Lab에서 쓰는 파일입니다: %1</translation>
    </message>
    <message>
        <source>the number of the format is wanted here: %1</source>
        <translation>여기에는 형식 번호가 있어야 합니다: %1</translation>
    </message>
    <message>
        <source>a lesson runs something</source>
        <translation>수업에는 실행할 것이 있어야 합니다</translation>
    </message>
    <message>
        <source>%1 is no folder.</source>
        <translation>폴더가 아닙니다: %1</translation>
    </message>
    <message>
        <source>%1 has no lesson in it: a folder with lesson.json and en.md or ko.md.</source>
        <translation>%1: 수업이 없습니다. 수업은 lesson.json과 en.md 또는 ko.md가 들어 있는 폴더입니다.</translation>
    </message>
    <message>
        <source>a time is wanted here, as in 2026-01-31T12:00:00Z</source>
        <translation>여기에는 2026-01-31T12:00:00Z처럼 적은 시각이 있어야 합니다</translation>
    </message>
    <message>
        <source>%1, line %2: %3</source>
        <translation>%1, %2행: %3</translation>
    </message>
    <message>
        <source>a lesson begins with its title: “# Title”</source>
        <translation>수업은 제목으로 시작합니다: “# 제목”</translation>
    </message>
    <message>
        <source>a lesson has one title</source>
        <translation>수업의 제목은 하나입니다</translation>
    </message>
    <message>
        <source>the question “%1” was there before</source>
        <translation>앞에 이미 나온 문제입니다: ‘%1’</translation>
    </message>
    <message>
        <source>%1: the file is empty</source>
        <translation>빈 파일입니다: %1</translation>
    </message>
    <message>
        <source>question</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>prediction</source>
        <translation>내 예측</translation>
    </message>
    <message>
        <source>what the run showed</source>
        <translation>실행 결과</translation>
    </message>
    <message>
        <source>right</source>
        <translation>채점</translation>
    </message>
    <message>
        <source>right: %1 of %2</source>
        <translation>맞힌 문제: %2개 가운데 %1개</translation>
    </message>
    <message>
        <source>No lesson has been worked on yet.</source>
        <translation>아직 공부한 수업이 없습니다.</translation>
    </message>
    <message>
        <source>Retry Lab: what I predicted, and what happened</source>
        <translation>Retry Lab: 내가 예측한 것과 실제로 일어난 일</translation>
    </message>
    <message>
        <source>Name: %1</source>
        <translation>이름: %1</translation>
    </message>
    <message>
        <source>Date: %1</source>
        <translation>날짜: %1</translation>
    </message>
    <message>
        <source>Retry Lab %1, SQLite %2</source>
        <translation>Retry Lab %1, SQLite %2</translation>
    </message>
    <message>
        <source>Syncs that a COMMIT asked the disk for: %1.</source>
        <translation>COMMIT 하나가 디스크에 요청한 동기화: %1번.</translation>
    </message>
    <message>
        <source>the text is longer than %1 characters</source>
        <translation>글이 %1자를 넘습니다</translation>
    </message>
    <message>
        <source>the list has more than %1 entries</source>
        <translation>목록의 항목이 %1개를 넘습니다</translation>
    </message>
    <message>
        <source>every order of %1 workers</source>
        <translation>worker %1개의 모든 순서</translation>
    </message>
    <message>
        <source>hints seen before: %1</source>
        <translation>미리 본 힌트: %1</translation>
    </message>
    <message>
        <source>orders in which a client is told BUSY</source>
        <translation>클라이언트가 BUSY라는 응답을 받는 순서</translation>
    </message>
    <message>
        <source>the design&apos;s id is to have from 1 to 60 characters</source>
        <translation>설계의 id는 1자부터 60자까지여야 합니다</translation>
    </message>
    <message>
        <source>records kept for %1</source>
        <translation>완료 기록 보관 %1</translation>
    </message>
    <message>
        <source>the receiver knows a message again</source>
        <translation>받는 쪽이 메시지 번호를 알아봄</translation>
    </message>
    <message>
        <source>the service is down</source>
        <translation>외부 서비스가 멈춰 있음</translation>
    </message>
    <message>
        <source>the service dies before it has done anything</source>
        <translation>외부 서비스가 처리하기 전에 죽음</translation>
    </message>
    <message>
        <source>the service dies before it answers</source>
        <translation>외부 서비스가 응답하기 전에 죽음</translation>
    </message>
    <message>
        <source>%1 has %2 lessons in it; the first %3 are shown.</source>
        <translation>%1: 수업 %2개 중 앞의 %3개만 보입니다.</translation>
    </message>
    <message>
        <source>Your earlier answers cannot be read, and are now in %1. New ones are kept as usual.</source>
        <translation>이전 답을 읽을 수 없어 다음 파일로 옮겨 두었습니다: %1. 새 답은 평소처럼 저장됩니다.</translation>
    </message>
    <message>
        <source>the question “%1” does not offer what the run showed: %2</source>
        <translation>문제 ‘%1’의 보기에 실행에서 나온 답이 없습니다: %2</translation>
    </message>
    <message>
        <source>at least two different values are wanted here</source>
        <translation>여기에는 서로 다른 값이 둘 이상 있어야 합니다</translation>
    </message>
    <message>
        <source>an order in which processes go is wanted here: %1</source>
        <translation>여기에는 프로세스가 실행될 순서가 있어야 합니다: %1</translation>
    </message>
    <message>
        <source>handed in again: %1 counts</source>
        <translation>다시 제출함. 반영된 파일: %1</translation>
    </message>
    <message>
        <source>learner %1</source>
        <translation>학습자 %1</translation>
    </message>
    <message>
        <source>the answers in it were changed after they had been handed in; they count</source>
        <translation>제출한 뒤에 답이 바뀌었습니다. 결과에는 포함했습니다</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>수업</translation>
    </message>
    <message>
        <source>answered by</source>
        <translation>답한 사람</translation>
    </message>
    <message>
        <source>right answer</source>
        <translation>정답</translation>
    </message>
    <message>
        <source>commonest mistake</source>
        <translation>가장 흔한 오답</translation>
    </message>
    <message>
        <source>made by</source>
        <translation>그렇게 답한 사람</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>학습자</translation>
    </message>
    <message>
        <source>file</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>answered</source>
        <translation>답한 질문</translation>
    </message>
    <message>
        <source>not finished</source>
        <translation>끝내지 않은 수업</translation>
    </message>
    <message>
        <source>Not finished: of the lessons that at least half of the class has begun.</source>
        <translation>끝내지 않은 수업: 학급의 절반 이상이 시작한 수업 가운데서 셉니다.</translation>
    </message>
    <message>
        <source>hints</source>
        <translation>힌트</translation>
    </message>
    <message>
        <source>when</source>
        <translation>시각</translation>
    </message>
    <message>
        <source>what to know of it</source>
        <translation>알아 둘 점</translation>
    </message>
    <message>
        <source>the answer to the mistake %1 claims that %2 is %3; the run showed %4</source>
        <translation>오답 %1의 설명이 실행 결과와 다릅니다. 설명: %2 = %3, 결과: %4</translation>
    </message>
    <message>
        <source>“%1” is no mistake at the question “%2”</source>
        <translation>질문 ‘%2’의 오답이 아닙니다: ‘%1’</translation>
    </message>
    <message>
        <source>“%1” is no answer to this question</source>
        <translation>이 질문의 답이 될 수 없습니다: ‘%1’</translation>
    </message>
    <message>
        <source>“run.moment” is wanted here</source>
        <translation>여기에는 ‘실행.순간’이 필요합니다</translation>
    </message>
    <message>
        <source>the question “%1” has no answer to the mistake %2: “### mistake %2”</source>
        <translation>질문 ‘%1’에 오답 %2의 설명이 없습니다: ‘### mistake %2’</translation>
    </message>
    <message>
        <source>“%1” is no mistake that lesson.json names</source>
        <translation>lesson.json에 없는 오답입니다: ‘%1’</translation>
    </message>
    <message>
        <source>“%1” is no heading here; there are “## question ID”, in it “### hint”, “### answer” and “### mistake VALUE”, and “## after”</source>
        <translation>여기에 쓸 수 없는 제목입니다: ‘%1’. 쓸 수 있는 제목은 ‘## question ID’, 그 안의 ‘### hint’, ‘### answer’, ‘### mistake 값’, 그리고 ‘## after’입니다</translation>
    </message>
    <message>
        <source>clients told BUSY</source>
        <translation>BUSY로 응답받은 클라이언트</translation>
    </message>
    <message>
        <source>What broke it: %1.</source>
        <translation>무너진 원인: %1.</translation>
    </message>
    <message>
        <source>your repaired server</source>
        <translation>고친 서버</translation>
    </message>
    <message>
        <source>the solution of the task “%1” does not hold: %2</source>
        <translation>과제 ‘%1’의 풀이가 공격을 견디지 못합니다: %2</translation>
    </message>
    <message>
        <source>the solution of the task “%1” does not solve it: %2</source>
        <translation>과제 ‘%1’의 풀이로는 풀리지 않습니다: %2</translation>
    </message>
    <message>
        <source>the solution of the task “%1” takes other than %2 acts: %3</source>
        <translation>과제 ‘%1’의 풀이에 필요한 조작이 %2번이 아닙니다: %3</translation>
    </message>
    <message>
        <source>a question has “predict”, “killPointOf”, “choose”, “explain”, “break” or “mend”</source>
        <translation>질문에는 “predict”, “killPointOf”, “choose”, “explain”, “break”, “mend” 가운데 하나가 있어야 합니다</translation>
    </message>
    <message>
        <source>it holds: nothing broke it</source>
        <translation>모든 공격을 견뎌 냈습니다</translation>
    </message>
    <message>
        <source>it can still be broken</source>
        <translation>아직 무너집니다</translation>
    </message>
    <message>
        <source>it does not do all of its work any more</source>
        <translation>하던 일 가운데 하지 않는 것이 생겼습니다</translation>
    </message>
    <message>
        <source>a client never hears that its request was done</source>
        <translation>요청이 처리되었다는 응답을 끝내 받지 못하는 클라이언트가 있습니다</translation>
    </message>
    <message>
        <source>What one COMMIT holds</source>
        <translation>COMMIT 하나로 묶기</translation>
    </message>
    <message>
        <source>Knowing a request again</source>
        <translation>같은 요청 알아보기</translation>
    </message>
    <message>
        <source>Two at the same time</source>
        <translation>동시에 온 두 요청</translation>
    </message>
    <message>
        <source>Mails and payments</source>
        <translation>메일과 결제</translation>
    </message>
    <message>
        <source>How long to remember</source>
        <translation>기록 보관 기간</translation>
    </message>
    <message>
        <source>When the power fails</source>
        <translation>전원이 나갈 때</translation>
    </message>
    <message>
        <source>“%1” is no step of a design</source>
        <translation>설계에 없는 단계입니다: “%1”</translation>
    </message>
    <message>
        <source>a task says what may be used</source>
        <translation>과제에는 사용할 수 있는 수단이 적혀 있어야 합니다</translation>
    </message>
    <message>
        <source>this cannot run, or takes more moves than are allowed</source>
        <translation>실행할 수 없거나, 허용된 횟수보다 많이 옮겼습니다</translation>
    </message>
    <message>
        <source>This is another server, or one with other settings.</source>
        <translation>다른 서버이거나 설정이 다릅니다.</translation>
    </message>
    <message>
        <source>Not allowed here: %1.</source>
        <translation>여기서는 쓸 수 없습니다: %1.</translation>
    </message>
    <message>
        <source>Not yet: %1 %2.</source>
        <translation>아직 무너지지 않았습니다(%1: %2).</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>조작 횟수: %1번</translation>
    </message>
    <message>
        <source>(fewest known: %1)</source>
        <translation>(알려진 최소: %1번)</translation>
    </message>
    <message>
        <source>the task “%1” cannot be solved by what may be used; runs tried: %2</source>
        <translation>허용된 수단으로 풀 수 없는 과제입니다: ‘%1’. 시도한 실행: %2</translation>
    </message>
    <message>
        <source>no way to solve the task “%1” was found; runs tried: %2</source>
        <translation>과제 ‘%1’의 풀이를 찾지 못했습니다. 시도한 실행: %2</translation>
    </message>
    <message>
        <source>the task “%1” is solved before anything was done</source>
        <translation>아무것도 하지 않아도 이미 풀려 있는 과제입니다: ‘%1’</translation>
    </message>
    <message>
        <source>“acts”: %1, “solution”: %2</source>
        <translation>“acts”: %1, “solution”: %2</translation>
    </message>
    <message>
        <source>the task “%1” can be solved with fewer acts: %2</source>
        <translation>과제 ‘%1’의 더 짧은 풀이가 있습니다. 조작: %2번</translation>
    </message>
    <message>
        <source>the task “%1” cannot be solved with so few moves: %2</source>
        <translation>과제 ‘%1’: 단계를 %2번 옮겨서는 풀 수 없습니다</translation>
    </message>
    <message>
        <source>“solution”: %1</source>
        <translation>“solution”: %1</translation>
    </message>
    <message>
        <source>the task “%1” can be solved with fewer moves: %2</source>
        <translation>과제 ‘%1’의 더 짧은 풀이가 있습니다. 옮긴 횟수: %2번</translation>
    </message>
    <message>
        <source>this server</source>
        <translation>이 서버</translation>
    </message>
    <message>
        <source>right answers</source>
        <translation>정답 수</translation>
    </message>
    <message>
        <source>First answers; of tasks, the best solution. Learners: %1. Files: %2.</source>
        <translation>문제는 첫 답을, 과제는 가장 좋은 풀이를 셉니다. 학습자 %1명, 파일 %2개.</translation>
    </message>
    <message>
        <source>%1 was not saved because it would exceed %2 MB. Shorten your written answers.</source>
        <translation>크기가 %2 MB를 넘어 %1 파일을 저장하지 않았습니다. 서술형 답을 줄이세요.</translation>
    </message>
    <message>
        <source>Your answers are not saved yet: another Retry Lab window has locked %1. Close that window.</source>
        <translation>답을 아직 저장하지 못했습니다. 다른 Retry Lab 창이 %1 파일을 잠그고 있습니다. 그 창을 닫으세요.</translation>
    </message>
    <message>
        <source>Your answers cannot be saved to %1. Check the folder&apos;s permissions and the free disk space.</source>
        <translation>%1 파일에 답을 저장할 수 없습니다. 폴더 권한과 디스크 여유 공간을 확인하세요.</translation>
    </message>
    <message>
        <source>your answer</source>
        <translation>내 답</translation>
    </message>
    <message>
        <source>Revised after the run</source>
        <translation>실행 후 고친 답</translation>
    </message>
    <message>
        <source>text deleted</source>
        <translation>내용을 지움</translation>
    </message>
    <message>
        <source>Task solved</source>
        <translation>과제 해결</translation>
    </message>
    <message>
        <source>No graded answers</source>
        <translation>채점된 답 없음</translation>
    </message>
    <message>
        <source>Score: %1 of %2 (first predictions: %3 of %4; tasks solved: %5)</source>
        <translation>점수: 푼 문제 %2개 중 %1개 (첫 예측 %4개 중 %3개 정답, 해결한 과제 %5개)</translation>
    </message>
    <message>
        <source>%1 of %2 answers match %3, including their timestamps. Both files count.</source>
        <translation>답 %2개 중 %1개가 %3 파일과 답한 시각까지 같습니다. 두 파일 모두 집계합니다.</translation>
    </message>
    <message>
        <source>The lesson version differs from the one on this computer: %1. The answers count.</source>
        <translation>이 컴퓨터와 수업 버전이 다릅니다: %1. 답은 집계합니다.</translation>
    </message>
    <message>
        <source>The lesson version differs from the one in %1: %2. The answers count.</source>
        <translation>%1 파일과 수업 버전이 다릅니다: %2. 답은 집계합니다.</translation>
    </message>
    <message>
        <source>The limit of %L1 files (%L2 with folders) is exceeded. Collect fewer files at a time.</source>
        <translation>파일 %L1개(폴더 포함 %L2개) 한도를 넘습니다. 파일을 나누어 집계하세요.</translation>
    </message>
    <message>
        <source>The file exceeds the limit of %1 MB for a hand-in (%2 MB for a nested zip file).</source>
        <translation>파일이 크기 한도를 넘습니다(제출물 %1 MB, zip 안의 zip 파일 %2 MB).</translation>
    </message>
    <message>
        <source>It cannot be read. Check its permissions.</source>
        <translation>읽을 수 없습니다. 접근 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>The answers exceed the limit of %1 MB in total. Collect fewer files at a time.</source>
        <translation>답안 전체가 %1 MB 한도를 넘습니다. 파일을 나누어 집계하세요.</translation>
    </message>
    <message>
        <source>Hidden folders and links to folders are not searched.</source>
        <translation>숨김 폴더와 폴더 링크는 검색하지 않습니다.</translation>
    </message>
    <message>
        <source>It is not a regular file.</source>
        <translation>일반 파일이 아닙니다.</translation>
    </message>
    <message>
        <source>Zip files are nested more than %1 deep. Extract this one first.</source>
        <translation>zip 파일이 %1겹을 넘게 중첩되어 있습니다. 이 파일의 압축을 먼저 푸세요.</translation>
    </message>
    <message>
        <source>The zip file contains no files.</source>
        <translation>zip 파일 안에 파일이 없습니다.</translation>
    </message>
    <message>
        <source>This is an office document. Ask for the file that Retry Lab saved.</source>
        <translation>오피스 문서입니다. Retry Lab에서 저장한 파일을 요청하세요.</translation>
    </message>
    <message>
        <source>A nested zip file is limited to %L1 files and %2 MB. Extract it first.</source>
        <translation>zip 안의 zip 파일은 파일 %L1개, %2 MB까지만 읽습니다. 먼저 압축을 푸세요.</translation>
    </message>
    <message>
        <source>The extracted files would exceed the limit of %1 MB in total. Extract the zip file first.</source>
        <translation>압축을 푼 전체 크기가 %1 MB 한도를 넘습니다. 먼저 압축을 푸세요.</translation>
    </message>
    <message>
        <source>%1 is not a folder or a zip file. Choose the folder or zip file that contains the hand-ins.</source>
        <translation>%1: 폴더나 zip 파일이 아닙니다. 제출물이 들어 있는 폴더나 zip 파일을 선택하세요.</translation>
    </message>
    <message>
        <source>Skipped. %1</source>
        <translation>건너뛰었습니다. %1</translation>
    </message>
    <message>
        <source>last written answer</source>
        <translation>마지막 서술형 답</translation>
    </message>
    <message>
        <source>The file is empty. Ask the learner to submit it again.</source>
        <translation>빈 파일입니다. 학습자에게 다시 제출하도록 요청하세요.</translation>
    </message>
    <message>
        <source>This archive is not a zip file. Extract it first.</source>
        <translation>zip 형식이 아닌 압축 파일입니다. 먼저 압축을 푸세요.</translation>
    </message>
    <message>
        <source>The data attached to this PDF exceeds the limit of %1 MB.</source>
        <translation>이 PDF에 첨부된 데이터가 %1 MB 한도를 넘습니다.</translation>
    </message>
    <message>
        <source>The file has no answers in it that Retry Lab can read. If it is a hand-in, ask for the original file, saved by a current Retry Lab.</source>
        <translation>Retry Lab이 읽을 수 있는 답이 없습니다. 제출물이라면 최신 Retry Lab에서 저장한 원본 파일을 요청하세요.</translation>
    </message>
    <message>
        <source>The zip file is empty, incomplete or damaged. Get a new copy.</source>
        <translation>zip 파일이 비어 있거나 불완전하거나 손상되었습니다. 파일을 다시 받으세요.</translation>
    </message>
    <message>
        <source>The file is password-protected. Extract it first.</source>
        <translation>암호가 걸린 파일입니다. 먼저 압축을 푸세요.</translation>
    </message>
    <message>
        <source>The file uses an unsupported compression method. Extract it first.</source>
        <translation>지원하지 않는 압축 방식입니다. 먼저 압축을 푸세요.</translation>
    </message>
    <message>
        <source>quotes, lists or emphasis are nested more than %1 levels deep in the section that begins “%2”</source>
        <translation>“%2” 부분에서 인용, 목록 또는 강조가 %1겹보다 깊게 중첩되어 있습니다</translation>
    </message>
    <message>
        <source>the formatted text exceeds the limit of %L1 characters; shorten its tables and links</source>
        <translation>서식을 적용한 본문이 한도(%L1자)를 넘습니다. 표와 링크를 줄이세요</translation>
    </message>
</context>
<context>
    <name>OneClock</name>
    <message>
        <source>killed %1</source>
        <translation>%1 종료</translation>
    </message>
    <message>
        <source>nothing more</source>
        <translation>더 없음</translation>
    </message>
    <message>
        <source>The same in every step</source>
        <translation>모든 단계가 똑같습니다</translation>
    </message>
    <message>
        <source>The same so far</source>
        <translation>여기까지는 똑같습니다</translation>
    </message>
    <message>
        <source>Here they part. A: %1 · B: %2</source>
        <translation>여기서 갈라집니다. A: %1 · B: %2</translation>
    </message>
</context>
<context>
    <name>Ordinal</name>
    <message>
        <source>1</source>
        <translation>첫</translation>
    </message>
    <message>
        <source>2</source>
        <translation>두</translation>
    </message>
    <message>
        <source>3</source>
        <translation>세</translation>
    </message>
    <message>
        <source>4</source>
        <translation>네</translation>
    </message>
    <message>
        <source>5</source>
        <translation>다섯</translation>
    </message>
    <message>
        <source>6</source>
        <translation>여섯</translation>
    </message>
    <message>
        <source>7</source>
        <translation>일곱</translation>
    </message>
    <message>
        <source>8</source>
        <translation>여덟</translation>
    </message>
    <message>
        <source>9</source>
        <translation>아홉</translation>
    </message>
    <message>
        <source>10</source>
        <translation>열</translation>
    </message>
</context>
<context>
    <name>Platform</name>
    <message>
        <source>ended by TerminateProcess</source>
        <translation>TerminateProcess로 종료</translation>
    </message>
    <message>
        <source>signal %1</source>
        <translation>시그널 %1</translation>
    </message>
</context>
<context>
    <name>PowerCut</name>
    <message>
        <source>kept</source>
        <translation>남음</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>되돌림</translation>
    </message>
    <message>
        <source>half</source>
        <translation>한쪽만 남음</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>손상</translation>
    </message>
    <message>
        <source>cancelled after %1 disk states</source>
        <translation>디스크 상태 %1개 뒤에 취소됨</translation>
    </message>
    <message>
        <source>sampled: %1 disk states of at most %2 (seed %3)</source>
        <translation>표본: 최대 %2개 가운데 디스크 상태 %1개(시드 %3)</translation>
    </message>
    <message>
        <source>nothing lost</source>
        <translation>잃는 것 없음</translation>
    </message>
    <message>
        <source>last acknowledged commits can be lost</source>
        <translation>완료했다고 응답한 마지막 커밋을 잃을 수 있음</translation>
    </message>
    <message>
        <source>can damage the database</source>
        <translation>데이터베이스가 손상될 수 있음</translation>
    </message>
    <message>
        <source>No machine is switched off. SQLite&apos;s real file operations are recorded, and from them follows which states of the disk a power cut could leave. SQLite itself then opens each of these states.</source>
        <translation>실제로 전원을 끄지는 않습니다. SQLite의 실제 파일 연산을 기록하고, 전원 차단이 남길 수 있는 디스크 상태를 거기서 이끌어 냅니다. 그런 다음 SQLite가 각 상태를 직접 엽니다.</translation>
    </message>
    <message>
        <source>A write or a change of a file&apos;s size is safe once that file has been synced afterwards. Until then it may be on disk or not, independently of every other one, or torn: any of its sectors of 512 bytes on disk and the others not. One sector is never split.</source>
        <translation>쓰기나 파일 크기 변경은 그 뒤에 그 파일을 동기화해야 안전합니다. 그 전에는 다른 연산과 상관없이 디스크에 있을 수도, 없을 수도, 512바이트 섹터 단위로 일부만 있을 수도 있습니다. 섹터 하나가 나뉘는 일은 없습니다.</translation>
    </message>
    <message>
        <source>The creation or deletion of a file is safe once the folder has been synced. Until then the changes of the folder reach the disk in their order: the first few of them, or all, or none. A journal that was deleted and created again is another file.</source>
        <translation>파일의 생성과 삭제는 디렉터리를 동기화해야 안전합니다. 그 전에는 디렉터리의 변경이 순서대로 앞의 몇 개만, 또는 모두 디스크에 쓰이거나 하나도 쓰이지 않을 수 있습니다. 지웠다가 다시 만든 저널은 다른 파일입니다.</translation>
    </message>
    <message>
        <source>Sources: Pillai and others, All File Systems Are Not Created Equal (OSDI 2014); Mohan and others, Finding Crash-Consistency Bugs with Bounded Black-Box Crash Testing (OSDI 2018); SQLite&apos;s pages on atomic commit, WAL, powersafe overwrite and PRAGMA synchronous.</source>
        <translation>출처: Pillai 외, All File Systems Are Not Created Equal(OSDI 2014); Mohan 외, Finding Crash-Consistency Bugs with Bounded Black-Box Crash Testing(OSDI 2018); SQLite 문서의 원자적 커밋, WAL, powersafe overwrite, PRAGMA synchronous.</translation>
    </message>
    <message>
        <source>Simulated under a model of the disk, without switching anything off. Numbers of disk states are no frequencies: how likely each is, the model does not say.</source>
        <translation>실제로 전원을 끄지 않고 디스크 모델에 따라 모의 실험한 결과입니다. 디스크 상태의 개수는 빈도가 아니며, 각 상태가 얼마나 자주 생길지는 이 모델로 알 수 없습니다.</translation>
    </message>
    <message>
        <source>all possible disk states tried: %1</source>
        <translation>가능한 디스크 상태를 모두 확인(%1개)</translation>
    </message>
    <message>
        <source>After the restart SQLite uses nothing of a WAL&apos;s shared-memory file; it builds that index anew.</source>
        <translation>다시 시작한 뒤 SQLite는 WAL의 공유 메모리 파일에 있던 내용을 쓰지 않고 그 색인을 새로 만듭니다.</translation>
    </message>
    <message>
        <source>Not modelled: disks that report a sync as done and did not do it, bits that decay, sectors that turn into rubbish, file systems that bring the changes of a folder to the disk in another order, and other programs that write at the same time. Most file systems keep more order among writes than the model does, so that what is possible here may never happen on yours.</source>
        <translation>모델에 넣지 않은 것: 동기화했다고 알리고 실제로는 하지 않는 디스크, 저절로 바뀌는 비트, 엉뚱한 값이 되는 섹터, 디렉터리의 변경을 다른 순서로 디스크에 쓰는 파일 시스템, 동시에 쓰는 다른 프로그램. 대부분의 파일 시스템은 이 모델보다 쓰기의 순서를 더 잘 지키므로, 여기서 가능한 일이 실제로는 한 번도 일어나지 않을 수 있습니다.</translation>
    </message>
    <message>
        <source>SQLite for Windows syncs files, but never a folder: EXTRA does no more than FULL there. If another program, as a virus scanner, holds the journal open, it cannot be deleted, and SQLite tries for up to 1.4 seconds. Folder syncs are noted here on every system: what is shown is how SQLite works on Linux.</source>
        <translation>Windows용 SQLite는 파일만 동기화하고 디렉터리는 동기화하지 않습니다. 그래서 Windows에서는 EXTRA와 FULL이 같습니다. 백신 같은 다른 프로그램이 저널을 열어 두면 지울 수 없어, SQLite가 최대 1.4초 동안 다시 시도합니다. 여기서는 어느 시스템에서나 디렉터리 동기화까지 기록하므로, 화면에 나오는 것은 Linux에서 SQLite가 동작하는 방식입니다.</translation>
    </message>
    <message>
        <source>The journal is still there, as its deletion had not reached the disk: so SQLite takes the transaction back.</source>
        <translation>저널을 지운 것이 아직 디스크에 반영되지 않아 저널이 남아 있습니다. 그래서 SQLite가 트랜잭션을 되돌립니다.</translation>
    </message>
    <message>
        <source>With synchronous=EXTRA this cannot happen: COMMIT returns only once the deletion is safe, too.</source>
        <translation>synchronous=EXTRA이면 이런 일이 없습니다. 저널을 지운 것까지 디스크에 안전하게 반영된 뒤에야 COMMIT이 끝나기 때문입니다.</translation>
    </message>
    <message>
        <source>These times are unreliable: with journal %1, %2 measured faster than %3 although it does at least as much work. Measure again when the computer is idle.</source>
        <translation>측정값을 신뢰할 수 없습니다. journal %1에서 %2 수준이 하는 일이 더 적지 않은데도 %3 수준보다 빠르게 측정되었습니다. 컴퓨터가 한가할 때 다시 측정하세요.</translation>
    </message>
</context>
<context>
    <name>Prediction</name>
    <message>
        <source>2 or more</source>
        <translation>2 이상</translation>
    </message>
    <message>
        <source>You said %1. That is right!</source>
        <translation>예측한 대로 %1입니다.</translation>
    </message>
    <message>
        <source>You said %1, it is %2.</source>
        <translation>예측은 %1, 결과는 %2입니다.</translation>
    </message>
    <message>
        <source>Hands for %1: %2</source>
        <translation>손 든 사람 – %1: %2</translation>
    </message>
    <message>
        <source>for %1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>Program</name>
    <message>
        <source>Runs of the program: %1</source>
        <translation>프로그램 실행: %1번</translation>
    </message>
    <message>
        <source>“%1” cannot be run by itself: name what runs it too, as in “python3 %1”.</source>
        <translation>‘%1’: 그 자체로는 실행할 수 없는 파일입니다. ‘python3 %1’처럼 무엇으로 실행할지도 적으세요.</translation>
    </message>
    <message>
        <source>There is no program “%1”.</source>
        <translation>‘%1’: 그런 프로그램이 없습니다.</translation>
    </message>
    <message>
        <source>No program was named.</source>
        <translation>프로그램을 적지 않았습니다.</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>It ended without an answer.</source>
        <translation>응답 없이 끝났습니다.</translation>
    </message>
    <message>
        <source>It ended with exit code %1 and without an answer.</source>
        <translation>응답 없이 끝났습니다(종료 코드 %1).</translation>
    </message>
    <message>
        <source>It crashed (%1).</source>
        <translation>비정상 종료되었습니다(%1).</translation>
    </message>
    <message>
        <source>It is a server: it waits for others to connect. What can be attacked answers one request and ends.</source>
        <translation>다른 프로그램이 접속하기를 기다리는 서버입니다. 요청 하나에 응답하고 끝나는 프로그램만 공격할 수 있습니다.</translation>
    </message>
    <message>
        <source>It does not end: for %1 seconds it gave no sign of life.</source>
        <translation>끝나지 않습니다. %1초 동안 아무 움직임이 없었습니다.</translation>
    </message>
    <message>
        <source>It does not end: after %1 seconds it was still at work.</source>
        <translation>끝나지 않습니다. %1초가 지나도 계속 실행 중이었습니다.</translation>
    </message>
    <message>
        <source>It writes more than one request can need.</source>
        <translation>요청 하나에 필요한 것보다 훨씬 많이 파일에 씁니다.</translation>
    </message>
    <message>
        <source>It prints more than one request can need.</source>
        <translation>요청 하나에 필요한 것보다 훨씬 많이 출력합니다.</translation>
    </message>
    <message>
        <source>It starts one process after the other.</source>
        <translation>프로세스를 끝없이 새로 만듭니다.</translation>
    </message>
    <message>
        <source>It is made for another kind of processor than Retry Lab, as a 32-bit program is.</source>
        <translation>32비트 프로그램처럼 Retry Lab과 다른 종류의 프로세서용으로 만든 프로그램입니다.</translation>
    </message>
    <message>
        <source>It was stopped.</source>
        <translation>중단되었습니다.</translation>
    </message>
    <message>
        <source>a new request</source>
        <translation>새 요청</translation>
    </message>
    <message>
        <source>its answer is lost</source>
        <translation>응답이 사라짐</translation>
    </message>
    <message>
        <source>same number, another payload</source>
        <translation>같은 번호, 다른 내용</translation>
    </message>
    <message>
        <source>same number, another scope</source>
        <translation>같은 번호, 다른 scope</translation>
    </message>
    <message>
        <source>the disk is full</source>
        <translation>디스크가 가득 참</translation>
    </message>
    <message>
        <source>wrong answer</source>
        <translation>틀린 응답</translation>
    </message>
    <message>
        <source>(jobs, records) are %1.</source>
        <translation>(작업, 완료 기록): %1.</translation>
    </message>
    <message>
        <source>The client asks and is told %1.</source>
        <translation>클라이언트가 요청하고 받은 응답: %1.</translation>
    </message>
    <message>
        <source>The program dies with all done that it would do; its answer reaches nobody.</source>
        <translation>프로그램이 할 일을 다 한 뒤 강제 종료됩니다. 응답은 아무에게도 닿지 않습니다.</translation>
    </message>
    <message>
        <source>Nobody has asked before, and it answers %1.</source>
        <translation>처음 온 요청인데 이렇게 응답합니다: %1.</translation>
    </message>
    <message>
        <source>The client has its answer and never asks again, but there is no job.</source>
        <translation>클라이언트는 응답을 받았으니 다시 요청하지 않습니다. 그러나 작업은 없습니다.</translation>
    </message>
    <message>
        <source>The client asks again: %1.</source>
        <translation>클라이언트가 다시 요청합니다: %1.</translation>
    </message>
    <message>
        <source>A request was done. Another payload comes with its number: %1.</source>
        <translation>요청 하나가 처리되었습니다. 같은 번호로 다른 내용이 옵니다: %1.</translation>
    </message>
    <message>
        <source>PAYLOAD_CONFLICT would be right, and no job more.</source>
        <translation>새 작업 없이 PAYLOAD_CONFLICT로 거절해야 맞습니다.</translation>
    </message>
    <message>
        <source>A request was done. Somebody else, from another scope, uses the same number: %1.</source>
        <translation>요청 하나가 처리되었습니다. scope가 다른 클라이언트가 같은 번호를 씁니다: %1.</translation>
    </message>
    <message>
        <source>NEW would be right, and a job more: numbers are told apart by their scopes.</source>
        <translation>작업을 하나 더 넣고 NEW로 응답해야 맞습니다. 번호가 같아도 scope가 다르면 다른 요청입니다.</translation>
    </message>
    <message>
        <source>The disk is full, nothing can be stored, and it answers %1.</source>
        <translation>디스크가 가득 차 아무것도 저장할 수 없는데 이렇게 응답합니다: %1.</translation>
    </message>
    <message>
        <source>Nothing broke it.</source>
        <translation>문제가 생기지 않았습니다.</translation>
    </message>
    <message>
        <source>Weaknesses: %1.</source>
        <translation>약점: %1개.</translation>
    </message>
    <message>
        <source>It also adds to these files, which were left as they are: %1</source>
        <translation>다음 파일 끝에도 내용을 덧붙입니다. 이 파일들은 그대로 두었습니다: %1</translation>
    </message>
    <message>
        <source>An answer is a line NEW n, REPLAY n or PAYLOAD_CONFLICT.</source>
        <translation>응답은 NEW n, REPLAY n, PAYLOAD_CONFLICT 가운데 하나인 줄입니다.</translation>
    </message>
    <message>
        <source>It printed: “%1”</source>
        <translation>출력한 내용: ‘%1’</translation>
    </message>
    <message>
        <source>It answered, but never changed the SQLite file whose path is its first argument.</source>
        <translation>응답은 했지만, 첫 번째 인수로 받은 SQLite 파일을 한 번도 바꾸지 않았습니다.</translation>
    </message>
    <message>
        <source>It keeps something elsewhere too, where no kill can be undone: %1. Have it keep all in the file whose path is its first argument, or beside it.</source>
        <translation>다른 곳에도 내용을 저장하는데, 그곳은 강제 종료 전으로 되돌릴 수 없습니다: %1. 첫 번째 인수로 받은 파일이나 그 옆에만 저장하게 하세요.</translation>
    </message>
    <message>
        <source>When it was asked again:</source>
        <translation>다시 요청했을 때:</translation>
    </message>
    <message>
        <source>It complained: “%1”</source>
        <translation>오류 출력: ‘%1’</translation>
    </message>
    <message>
        <source>attack</source>
        <translation>공격</translation>
    </message>
    <message>
        <source>line</source>
        <translation>줄</translation>
    </message>
    <message>
        <source>(jobs, records) then</source>
        <translation>그때 (작업, 완료 기록)</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>응답</translation>
    </message>
    <message>
        <source>in the end</source>
        <translation>마지막</translation>
    </message>
    <message>
        <source>verdict</source>
        <translation>판정</translation>
    </message>
    <message>
        <source>two at the same time</source>
        <translation>둘이 동시에 요청</translation>
    </message>
    <message>
        <source>Two clients send the same request at the same time. One of the two runs is held before it asks for a lock.</source>
        <translation>두 클라이언트가 같은 요청을 동시에 보냅니다. 한쪽 실행을 잠금을 요청하기 직전에 멈춰 세웁니다.</translation>
    </message>
    <message>
        <source>The other runs on: %1.</source>
        <translation>다른 쪽은 계속 실행됩니다: %1.</translation>
    </message>
    <message>
        <source>Then the first goes on, has no answer in the end, and asks again: %1.</source>
        <translation>그 뒤 멈췄던 쪽이 이어서 실행되지만 끝내 응답이 없어 다시 요청합니다: %1.</translation>
    </message>
    <message>
        <source>Then the first goes on: %1.</source>
        <translation>그 뒤 멈췄던 쪽이 이어서 실행됩니다: %1.</translation>
    </message>
    <message>
        <source>Tried: a kill at each of %1 moments between changes of its files, another payload, another scope, a full disk, two at the same time in %2 orders.</source>
        <translation>시험한 것: 파일이 바뀌는 사이의 시점 %1곳에서 강제 종료, 다른 내용, 다른 scope, 가득 찬 디스크, 동시에 둘을 순서 %2가지로 실행.</translation>
    </message>
    <message>
        <source>Not tried: a second death, a power cut.</source>
        <translation>시험하지 않은 것: 두 번째 강제 종료, 전원 차단.</translation>
    </message>
    <message>
        <source>killed after its answer, before its COMMIT</source>
        <translation>응답한 뒤, COMMIT 전에 강제 종료</translation>
    </message>
    <message>
        <source>killed before it changed anything in the file</source>
        <translation>파일을 하나도 바꾸기 전에 강제 종료</translation>
    </message>
    <message>
        <source>killed in the middle of its changes, before their COMMIT</source>
        <translation>파일을 바꾸는 도중, COMMIT 전에 강제 종료</translation>
    </message>
    <message>
        <source>killed during its COMMIT, before it took effect</source>
        <translation>COMMIT 도중, 효력이 생기기 전에 강제 종료</translation>
    </message>
    <message>
        <source>killed after one COMMIT, before its next change</source>
        <translation>COMMIT 하나를 마치고 다음 변경을 하기 전에 강제 종료</translation>
    </message>
    <message>
        <source>The program dies before it has changed anything in the file.</source>
        <translation>프로그램이 파일을 하나도 바꾸기 전에 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The program dies before its COMMIT.</source>
        <translation>프로그램이 COMMIT 전에 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The program dies in the middle of its changes, before their COMMIT.</source>
        <translation>프로그램이 파일을 바꾸는 도중, COMMIT 전에 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The program dies during its COMMIT, before it takes effect.</source>
        <translation>프로그램이 COMMIT 도중, 효력이 생기기 전에 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The program dies after one COMMIT, which stays, and before its next change.</source>
        <translation>프로그램이 COMMIT 하나를 마치고 다음 변경을 하기 전에 강제 종료됩니다. 마친 COMMIT은 그대로 남습니다.</translation>
    </message>
    <message>
        <source>The power goes, and the whole machine stops.</source>
        <translation>전원이 나가 컴퓨터 전체가 멈춥니다.</translation>
    </message>
    <message>
        <source>The program never asks for its changes to be made safe on the disk. PRAGMA synchronous=OFF leaves that out.</source>
        <translation>프로그램은 바꾼 내용을 한 번도 디스크에 동기화하지 않습니다. PRAGMA synchronous=OFF이면 동기화를 건너뜁니다.</translation>
    </message>
    <message>
        <source>The program answers before its last changes are safe on the disk. In WAL mode, PRAGMA synchronous=NORMAL leaves that until later.</source>
        <translation>프로그램은 마지막으로 바꾼 내용을 디스크에 동기화하기 전에 응답합니다. WAL 모드에서 PRAGMA synchronous=NORMAL이면 동기화를 나중으로 미룹니다.</translation>
    </message>
    <message>
        <source>After the restart SQLite finds the file corrupt.</source>
        <translation>다시 켜고 보면 파일이 손상되어 SQLite가 읽지 못합니다.</translation>
    </message>
    <message>
        <source>After the restart (jobs, records) are %1.</source>
        <translation>다시 켠 뒤 (작업, 완료 기록): %1.</translation>
    </message>
    <message>
        <source>The client has its answer and never asks again, but a part of it is missing.</source>
        <translation>클라이언트는 응답을 받았으니 다시 요청하지 않습니다. 그러나 일부가 없어졌습니다.</translation>
    </message>
    <message>
        <source>power cut after its answer</source>
        <translation>응답한 뒤 전원 차단</translation>
    </message>
    <message>
        <source>power cut before its answer</source>
        <translation>응답하기 전에 전원 차단</translation>
    </message>
    <message>
        <source>Next it would have done this: %1.</source>
        <translation>다음에 하려던 일: %1.</translation>
    </message>
    <message>
        <source>Not tried: a second death.</source>
        <translation>시험하지 않은 것: 두 번째 강제 종료.</translation>
    </message>
    <message>
        <source>A power cut was not tried: the program also keeps other files beside FILE, or uses it in a way that the model of the disk does not know.</source>
        <translation>전원 차단은 시험하지 않았습니다. 프로그램이 FILE 옆에 다른 파일을 두거나, 디스크 모델에 없는 방식으로 FILE을 씁니다.</translation>
    </message>
    <message>
        <source>answered, but there is no job</source>
        <translation>응답했지만 작업이 없음</translation>
    </message>
    <message>
        <source>The program ends, and there is no job: it was not inserted, or not committed.</source>
        <translation>프로그램이 끝났지만 작업이 없습니다. INSERT하지 않았거나 커밋하지 않았기 때문입니다.</translation>
    </message>
    <message>
        <source>Simulated under a model of the disk: a power cut at each of %1 moments, %2 states of the disk.</source>
        <translation>디스크 모델에 따른 모의 실험: 시점 %1곳에서 전원 차단, 디스크 상태 %2가지.</translation>
    </message>
    <message>
        <source>SQLite’s default, no weakness of the program: without PRAGMA synchronous=EXTRA, a power cut right after the answer can undo the last COMMIT.</source>
        <translation>프로그램의 약점이 아니라 SQLite의 기본 동작입니다. PRAGMA synchronous=EXTRA가 아니면 응답한 직후 전원이 나갈 때 마지막 COMMIT이 취소될 수 있습니다.</translation>
    </message>
    <message>
        <source>Keep its records for as long as clients may ask again: without them, a retry is answered %1, and (jobs, records) are %2.</source>
        <translation>클라이언트가 다시 요청할 수 있는 동안은 완료 기록을 보관하세요. 완료 기록이 없으면 재시도의 응답은 %1, (작업, 완료 기록)은 %2입니다.</translation>
    </message>
</context>
<context>
    <name>RailView</name>
    <message>
        <source>BEGIN IMMEDIATE starts a transaction and takes the write lock at once.</source>
        <translation>BEGIN IMMEDIATE: 트랜잭션을 시작하면서 쓰기 잠금을 바로 잡습니다.</translation>
    </message>
    <message>
        <source>BEGIN DEFERRED starts a transaction; it takes no lock before it must.</source>
        <translation>BEGIN DEFERRED: 트랜잭션을 시작하되, 필요할 때까지 잠금을 잡지 않습니다.</translation>
    </message>
    <message>
        <source>Looks for the completion record: is this request done already?</source>
        <translation>완료 기록이 있는지 확인합니다. 이미 처리한 요청일까요?</translation>
    </message>
    <message>
        <source>Stores the job: the effect that must happen once.</source>
        <translation>작업을 저장합니다. 한 번만 일어나야 하는 효과입니다.</translation>
    </message>
    <message>
        <source>Stores the completion record, which a retry will find.</source>
        <translation>완료 기록을 저장합니다. 재시도가 이 기록을 찾게 됩니다.</translation>
    </message>
    <message>
        <source>Looks in the worker&apos;s own memory: has it done this request?</source>
        <translation>worker의 메모리를 확인합니다. 이미 처리한 요청일까요?</translation>
    </message>
    <message>
        <source>Keeps the result in the worker&apos;s memory, which dies with it.</source>
        <translation>결과를 worker의 메모리에 적어 둡니다. worker와 함께 사라집니다.</translation>
    </message>
    <message>
        <source>Answers the client.</source>
        <translation>클라이언트에 응답합니다.</translation>
    </message>
    <message>
        <source>Still ahead.</source>
        <translation>아직 남았습니다.</translation>
    </message>
    <message>
        <source>This comes next.</source>
        <translation>다음 차례입니다.</translation>
    </message>
    <message>
        <source>Done.</source>
        <translation>마쳤습니다.</translation>
    </message>
    <message>
        <source>Done, not committed yet.</source>
        <translation>마쳤지만 아직 커밋 전입니다.</translation>
    </message>
    <message>
        <source>Done, and rolled back.</source>
        <translation>마쳤지만 되돌려졌습니다.</translation>
    </message>
    <message>
        <source>Left out.</source>
        <translation>건너뛰었습니다.</translation>
    </message>
    <message>
        <source>This try is handled by: %1</source>
        <translation>이번 시도를 처리하는 설계: %1</translation>
    </message>
    <message>
        <source>Failed.</source>
        <translation>실패했습니다.</translation>
    </message>
    <message>
        <source>Gives the reserved record its result; fails if another has taken the key over.</source>
        <translation>예약해 둔 완료 기록에 결과를 넣습니다. 다른 시도가 키를 넘겨받았으면 실패합니다.</translation>
    </message>
    <message>
        <source>Refuses a request that was first sent so long ago that its record may be gone.</source>
        <translation>처음 보낸 지 너무 오래되어 완료 기록이 지워졌을 수 있는 요청을 거절합니다.</translation>
    </message>
    <message>
        <source>Stores the message that is to be sent, in the same file as the job.</source>
        <translation>보낼 메시지를 작업과 같은 파일에 저장합니다.</translation>
    </message>
    <message>
        <source>Has the mail service send a mail. It is outside: no ROLLBACK takes it back.</source>
        <translation>메일 서비스에 메일을 맡깁니다. 데이터베이스 밖의 일이라 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>Has the payment service charge. Without a key, it cannot tell a second try from a second payment.</source>
        <translation>결제 서비스에 결제를 맡깁니다. 번호가 없으면 서비스는 재시도와 새 결제를 구별하지 못합니다.</translation>
    </message>
    <message>
        <source>Has the payment service charge, with the request&apos;s own number as the key: it knows a second try again.</source>
        <translation>요청 번호를 함께 넘겨 결제를 맡깁니다. 서비스는 재시도를 알아봅니다.</translation>
    </message>
    <message>
        <source>The relay looks for the oldest message that is not marked as sent.</source>
        <translation>전달 프로세스가 보낸 것으로 표시되지 않은 가장 오래된 메시지를 찾습니다.</translation>
    </message>
    <message>
        <source>The relay has the mail service send the message, with the message&apos;s number.</source>
        <translation>전달 프로세스가 메시지 번호와 함께 메일 서비스에 메시지를 맡깁니다.</translation>
    </message>
    <message>
        <source>The relay marks the message as sent, so that it is not picked again.</source>
        <translation>전달 프로세스가 메시지를 보낸 것으로 표시해, 다시 고르지 않게 합니다.</translation>
    </message>
    <message>
        <source>COMMIT makes everything since BEGIN valid, all of it or nothing.</source>
        <translation>COMMIT: BEGIN 뒤의 변경을 모두 함께 확정합니다. 일부만 확정되는 일은 없습니다.</translation>
    </message>
    <message>
        <source>Stores the job with the request&apos;s own key, which is unique: if it is there already, nothing is done again.</source>
        <translation>작업을 요청의 키와 함께 저장합니다. 키는 고유하므로, 이미 있으면 다시 하지 않습니다.</translation>
    </message>
    <message>
        <source>Sets the client&apos;s one value. Done twice, it is the same.</source>
        <translation>클라이언트의 값을 설정합니다. 두 번 해도 결과는 같습니다.</translation>
    </message>
    <message>
        <source>Has another request changed the value since the one that this one follows? Then this one is refused.</source>
        <translation>이 요청이 뒤따르는 요청 이후에 다른 요청이 값을 바꿨는지 봅니다. 바꿨다면 거절합니다.</translation>
    </message>
    <message>
        <source>Stores the record without a result: the request is in progress. Takes over one whose lease has run out. Without a look-up before, it reads a record that is there.</source>
        <translation>결과가 빈 완료 기록을 저장해 ‘처리 중’임을 알립니다. 임대 기간이 끝난 기록은 넘겨받습니다. 앞에 확인 단계가 없으면, 이미 있는 기록을 여기서 읽습니다.</translation>
    </message>
    <message>
        <source>Asks a cache, another store with a life of its own: does it know this request&apos;s number?</source>
        <translation>데이터베이스와 따로 움직이는 저장소인 캐시에 이 요청 번호가 있는지 확인합니다.</translation>
    </message>
    <message>
        <source>Has the cache keep the number. It is outside: no ROLLBACK takes it back.</source>
        <translation>캐시에 번호를 넣습니다. 데이터베이스 밖의 일이라 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
</context>
<context>
    <name>Reconciliation</name>
    <message>
        <source>Charge %1 for %2: charged, not recorded here. To be paid back.</source>
        <translation>결제 %1(%2): 결제는 되었는데 완료 기록이 없습니다. 환불할 것.</translation>
    </message>
    <message>
        <source>Charge %1 for %2: charged once more. To be paid back.</source>
        <translation>결제 %1(%2): 한 번 더 결제되었습니다. 환불할 것.</translation>
    </message>
    <message>
        <source>%1: recorded here, not charged. To be charged, with its own key.</source>
        <translation>%1: 완료 기록은 있는데 결제가 되지 않았습니다. 요청 번호와 함께 결제할 것.</translation>
    </message>
</context>
<context>
    <name>Request</name>
    <message>
        <source>The scope is empty: a request needs one.</source>
        <translation>scope가 비어 있습니다. 요청에는 호출한 쪽을 나타내는 scope가 있어야 합니다.</translation>
    </message>
    <message>
        <source>%1 is too long: it can have %L2 characters.</source>
        <translation>너무 긴 값입니다: %1. %L2자까지 쓸 수 있습니다.</translation>
    </message>
    <message>
        <source>%1 has a character that SQLite would change: half of one, U+FFFE, U+FFFF, or U+FEFF at the beginning.</source>
        <translation>SQLite가 그대로 보관하지 못하는 문자가 있습니다: %1. 깨진 문자, U+FFFE, U+FFFF, 또는 맨 앞의 U+FEFF입니다.</translation>
    </message>
    <message>
        <source>%1: job %2</source>
        <translation>%1: 작업 %2</translation>
    </message>
    <message>
        <source>The request number is empty: a request needs one. (An HTTP API answers 400 to that, says the IETF draft.)</source>
        <translation>요청 번호가 비어 있습니다. 요청에는 번호가 있어야 합니다. (IETF 초안에 따르면 HTTP API는 이때 400으로 응답합니다.)</translation>
    </message>
</context>
<context>
    <name>Retention</name>
    <message>
        <source>A period is between one second and a hundred years.</source>
        <translation>기간은 1초에서 백 년 사이여야 합니다.</translation>
    </message>
</context>
<context>
    <name>RunFile</name>
    <message>
        <source>%1 has no runs that can be shown: %2</source>
        <translation>%1에는 보여 줄 수 있는 실행이 없습니다: %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>it is no file of runs</source>
        <translation>실행을 저장한 파일이 아닙니다</translation>
    </message>
    <message>
        <source>it is damaged</source>
        <translation>파일이 손상되었습니다</translation>
    </message>
    <message>
        <source>%1: killed %2</source>
        <translation>%1: %2 종료</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>it exceeds the limit of %1 MiB of uncompressed data</source>
        <translation>압축하지 않은 크기가 한도(%1 MiB)를 넘습니다</translation>
    </message>
    <message>
        <source>there is not enough memory to open it</source>
        <translation>파일을 열 메모리가 부족합니다</translation>
    </message>
    <message>
        <source>%1 was not saved, because it could not be opened again: %2.</source>
        <translation>%1 파일은 다시 열 수 없게 되므로 저장하지 않았습니다: %2.</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 runs per file</source>
        <translation>파일당 실행 수 한도(%L1개)를 넘습니다</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 events per file</source>
        <translation>파일당 이벤트 수 한도(%L1개)를 넘습니다</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 JSON values per file</source>
        <translation>파일당 JSON 값 수 한도(%L1개)를 넘습니다</translation>
    </message>
    <message>
        <source>run %1 is damaged</source>
        <translation>%1번째 실행이 손상되었습니다</translation>
    </message>
    <message>
        <source>event %1 of run %2 is damaged</source>
        <translation>%2번째 실행의 %1번째 이벤트가 손상되었습니다</translation>
    </message>
</context>
<context>
    <name>Schedules</name>
    <message>
        <source>It stopped there: there is more to try. Fewer runs are needed with two workers, without kills, and when not each schedule is run by itself.</source>
        <translation>시험할 것이 더 남아 있지만 여기서 멈췄습니다. worker를 둘로 하거나, 강제 종료를 빼거나, 순서마다 따로 실행하지 않으면 실행 횟수가 줄어듭니다.</translation>
    </message>
    <message>
        <source>1 is a step of worker 1, 1.9 only the part of it before its file operation 9, k1 its kill, c1 the end of client 1&apos;s wait, w1 the end of worker 1&apos;s lock wait, a1 the arrival of client 1&apos;s request, x1 its loss, d1 its doubling; ar1, xr1 and dr1 are the same of the reply.</source>
        <translation>1은 worker 1의 한 단계, 1.9는 그 단계에서 9번째 파일 연산 전까지, k1은 그 worker의 강제 종료, c1은 클라이언트 1의 대기 끝, w1은 worker 1의 잠금 대기 끝, a1은 클라이언트 1의 요청 도착, x1은 그 요청이 사라짐, d1은 그 요청이 두 번 옴입니다. ar1, xr1, dr1은 응답의 도착, 사라짐, 두 번 옴입니다.</translation>
    </message>
</context>
<context>
    <name>SettingsFile</name>
    <message>
        <source>It is larger than the limit of %1 MiB.</source>
        <translation>크기 제한(%1 MiB)을 넘습니다.</translation>
    </message>
    <message>
        <source>Cannot read the settings file %1. %2 Settings and your own designs will not be saved until you repair or delete this file.</source>
        <translation>설정 파일을 읽을 수 없습니다: %1. %2 이 파일을 고치거나 삭제할 때까지 설정과 내 설계가 저장되지 않습니다.</translation>
    </message>
    <message>
        <source>Cannot save settings and your own designs to %1. The file is unchanged. Check that the disk has free space, the folder is writable and the file is not near its %2 MiB limit.</source>
        <translation>설정과 내 설계를 저장할 수 없습니다: %1. 기존 파일은 그대로입니다. 디스크 여유 공간, 폴더의 쓰기 권한, 파일 크기 제한(%2 MiB)을 확인하세요.</translation>
    </message>
</context>
<context>
    <name>TakeUp</name>
    <message>
        <source>Before this moment another program has written to the file: the run can be looked at, but not taken up.</source>
        <translation>이 순간 전에 다른 프로그램이 파일을 바꿨습니다. 다시 볼 수는 있지만 이어서 실행할 수는 없습니다.</translation>
    </message>
    <message>
        <source>The run went another way than before, after %1 of %2 events. It is paused there.</source>
        <translation>이벤트 %2개 가운데 %1개 뒤에 전과 다르게 진행됐습니다. 그 자리에 멈춰 있습니다.</translation>
    </message>
    <message>
        <source>This run began after a power cut, with files that are gone: it can be looked at, but not taken up.</source>
        <translation>이 실행은 전원 차단 뒤의 파일로 시작했고 그 파일은 이제 없습니다. 볼 수는 있지만 이어서 할 수는 없습니다.</translation>
    </message>
    <message>
        <source>This run began with more than was kept with it: it can be looked at, but not taken up.</source>
        <translation>이 실행을 시작할 때 파일에 있던 내용이 모두 저장되지 않았습니다. 볼 수는 있지만 이어서 할 수는 없습니다.</translation>
    </message>
</context>
<context>
    <name>TextFile</name>
    <message>
        <source>It is not saved as UTF-8. Save it again with the encoding UTF-8.</source>
        <translation>UTF-8로 저장된 파일이 아닙니다. 인코딩을 UTF-8로 골라 다시 저장하세요.</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>파일이 비어 있습니다.</translation>
    </message>
    <message>
        <source>curly quotation marks (“ ”) stand where straight ones (&quot;) belong</source>
        <translation>곧은 따옴표(&quot;)가 있어야 할 곳에 둥근 따옴표(“ ”)가 있습니다</translation>
    </message>
    <message>
        <source>JSON does not allow comments; remove the comment</source>
        <translation>JSON에는 주석을 쓸 수 없습니다. 주석을 지우세요</translation>
    </message>
    <message>
        <source>the file contains a Markdown code fence (```); keep only the JSON inside it</source>
        <translation>파일에 Markdown 코드 블록 표시(```)가 있습니다. 그 안의 JSON만 남기세요</translation>
    </message>
    <message>
        <source>JSON does not allow a comma before a closing bracket; remove the comma</source>
        <translation>JSON에서는 닫는 괄호 앞에 쉼표를 쓸 수 없습니다. 쉼표를 지우세요</translation>
    </message>
    <message>
        <source>The file is too large: the limit is %L1 JSON values.</source>
        <translation>파일이 너무 큽니다. JSON 값은 최대 %L1개입니다.</translation>
    </message>
</context>
<context>
    <name>Timeline</name>
    <message>
        <source>ended</source>
        <translation>끝남</translation>
    </message>
    <message>
        <source>killed (SIGKILL)</source>
        <translation>강제 종료(SIGKILL)</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>timeout: retry</source>
        <translation>타임아웃: 재시도</translation>
    </message>
    <message>
        <source>gives up</source>
        <translation>포기</translation>
    </message>
    <message>
        <source>error</source>
        <translation>오류</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>%1, try %2</source>
        <translation>%1, %2 번째</translation>
    </message>
    <message>
        <source>try %1</source>
        <translation>%1 번째 시도</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>트랜잭션</translation>
    </message>
    <message>
        <source>waits for the lock</source>
        <translation>잠금을 기다림</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>대기</translation>
    </message>
    <message>
        <source>%1, late</source>
        <translation>%1, 늦음</translation>
    </message>
    <message>
        <source>1 row, not committed</source>
        <translation>1행, 커밋 전</translation>
    </message>
    <message>
        <source>jobs %1 · records %2</source>
        <translation>작업 %1 · 완료 기록 %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>되돌림</translation>
    </message>
    <message>
        <source>records deleted</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>changed by another program</source>
        <translation>다른 프로그램이 변경</translation>
    </message>
    <message>
        <source>%1
failed</source>
        <translation>%1
실패</translation>
    </message>
    <message>
        <source>%1
found</source>
        <translation>%1
있음</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>클라이언트 %1</translation>
    </message>
    <message>
        <source>database file</source>
        <translation>데이터베이스 파일</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>손상</translation>
    </message>
    <message>
        <source>after the power cut</source>
        <translation>전원 차단 뒤</translation>
    </message>
    <message>
        <source>%1
in progress</source>
        <translation>%1
처리 중</translation>
    </message>
    <message>
        <source>write lock</source>
        <translation>쓰기 잠금</translation>
    </message>
    <message>
        <source>worker %1 (%2)</source>
        <translation>worker %1(%2)</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>charge %1 paid back</source>
        <translation>결제 %1 환불</translation>
    </message>
    <message>
        <source>%1 known, nothing done</source>
        <translation>%1번: 이미 처리됨</translation>
    </message>
    <message>
        <source>mail %1 sent</source>
        <translation>메일 %1 보냄</translation>
    </message>
    <message>
        <source>charge %1 made</source>
        <translation>결제 %1 완료</translation>
    </message>
    <message>
        <source>%1 rows, not committed</source>
        <translation>%1행, 커밋 전</translation>
    </message>
    <message>
        <source>%1 uncommitted</source>
        <translation>커밋 전 %1행</translation>
    </message>
    <message>
        <source>old records deleted</source>
        <translation>오래된 완료 기록 삭제</translation>
    </message>
    <message>
        <source>payment service</source>
        <translation>결제 서비스</translation>
    </message>
    <message>
        <source>mail service</source>
        <translation>메일 서비스</translation>
    </message>
    <message>
        <source>worker %1</source>
        <translation>worker %1</translation>
    </message>
    <message>
        <source>relay %1</source>
        <translation>전달 프로세스 %1</translation>
    </message>
    <message>
        <source>relay %1 (%2)</source>
        <translation>전달 프로세스 %1(%2)</translation>
    </message>
    <message>
        <source>never committed</source>
        <translation>커밋 안 됨</translation>
    </message>
    <message>
        <source>%1, lost</source>
        <translation>%1, 사라짐</translation>
    </message>
    <message>
        <source>killed (%1)</source>
        <translation>강제 종료(%1)</translation>
    </message>
    <message>
        <source>waits for a worker</source>
        <translation>worker를 기다림</translation>
    </message>
    <message>
        <source>request lost</source>
        <translation>요청 사라짐</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>사라짐</translation>
    </message>
    <message>
        <source>doubled</source>
        <translation>두 번</translation>
    </message>
    <message>
        <source>held back</source>
        <translation>붙잡아 둠</translation>
    </message>
    <message>
        <source>number known</source>
        <translation>있는 번호</translation>
    </message>
    <message>
        <source>number not known</source>
        <translation>없는 번호</translation>
    </message>
    <message>
        <source>number kept</source>
        <translation>번호 보관됨</translation>
    </message>
    <message>
        <source>cache</source>
        <translation>캐시</translation>
    </message>
</context>
<context>
    <name>Verdict</name>
    <message>
        <source>nothing</source>
        <translation>처리 안 됨</translation>
    </message>
    <message>
        <source>once</source>
        <translation>한 번</translation>
    </message>
    <message>
        <source>half</source>
        <translation>한쪽만 남음</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>중복</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>손상</translation>
    </message>
</context>
<context>
    <name>WebPage</name>
    <message>
        <source>Press ▶ and see.</source>
        <translation>▶를 눌러 확인해 보세요.</translation>
    </message>
    <message>
        <source>This has really happened</source>
        <translation>실제로 일어난 일입니다</translation>
    </message>
    <message>
        <source>Real processes have handled these requests on a real SQLite file. All that you see was kept then.</source>
        <translation>실제 프로세스가 실제 SQLite 파일에서 이 요청들을 처리했습니다. 여기 보이는 것은 모두 그때 기록한 것입니다.</translation>
    </message>
    <message>
        <source>English</source>
        <comment>the name of this language</comment>
        <translation>한국어</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>이전</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>재생</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>멈춤</translation>
    </message>
    <message>
        <source>Moment of the run</source>
        <translation>실행의 시점</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>실행</translation>
    </message>
    <message>
        <source>The steps. Press a sign between two of them to see what a kill there does.</source>
        <translation>처리 단계. 단계 사이의 표시를 누르면 그곳에서 종료했을 때의 결과를 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Killed: %1</source>
        <translation>%1 종료</translation>
    </message>
    <message>
        <source>not seen yet</source>
        <translation>아직 보지 않음</translation>
    </message>
    <message>
        <source>commits alone</source>
        <translation>따로 커밋</translation>
    </message>
    <message>
        <source>one COMMIT</source>
        <translation>한 COMMIT</translation>
    </message>
    <message>
        <source>relay</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>클라이언트 %1</translation>
    </message>
    <message>
        <source>worker %1</source>
        <translation>worker %1</translation>
    </message>
    <message>
        <source>services</source>
        <translation>외부 서비스</translation>
    </message>
    <message>
        <source>file</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>일어난 일</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Just go on</source>
        <translation>그냥 계속 보기</translation>
    </message>
    <message>
        <source>no rows</source>
        <translation>행 없음</translation>
    </message>
    <message>
        <source>new</source>
        <translation>새 행</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>커밋 안 됨</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1번</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>worker</translation>
    </message>
    <message>
        <source>try</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>어둡게</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>밝게</translation>
    </message>
    <message>
        <source>Put it into a page of yours</source>
        <translation>내 페이지에 넣기</translation>
    </message>
    <message>
        <source>Dropped onto the window of Retry Lab, this page is the run again.</source>
        <translation>이 파일을 Retry Lab 창에 끌어다 놓으면 이 실행을 다시 열 수 있습니다.</translation>
    </message>
    <message>
        <source>When is it safe to retry?</source>
        <translation>언제 다시 요청해도 안전할까요?</translation>
    </message>
    <message>
        <source>This try is handled by: %1</source>
        <translation>이번 시도를 처리하는 설계: %1</translation>
    </message>
    <message>
        <source>✕ kill here</source>
        <translation>× 여기서 종료</translation>
    </message>
    <message>
        <source>Kill it in every gap</source>
        <translation>모든 지점에서 종료</translation>
    </message>
    <message>
        <source>These runs are too long for a web page, which may have %1. Keep them as a file of runs instead.</source>
        <translation>이 실행들은 웹 페이지로 만들기에 너무 깁니다(최대 %1). 대신 실행 파일로 저장하세요.</translation>
    </message>
    <message>
        <source>Scripts are blocked here, so this page shows only text, including the answers. To step through the runs, download the file and open it in a browser.</source>
        <translation>여기서는 스크립트가 차단되어 정답을 포함한 글만 표시됩니다. 실행을 한 단계씩 보려면 파일을 내려받아 브라우저에서 여세요.</translation>
    </message>
</context>
<context>
    <name>WholeFile</name>
    <message>
        <source>%1 belongs to a lab or another SQLite database and was not overwritten. Choose another name.</source>
        <translation>%1: 실험 파일 등 SQLite 데이터베이스에 속한 파일이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
    <message>
        <source>%1 is a design file and was not overwritten. Choose another name.</source>
        <translation>%1: 설계 파일이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
    <message>
        <source>%1 is a run file and was not overwritten. Choose another name.</source>
        <translation>%1: 실행 기록 파일이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
    <message>
        <source>a folder, device or pipe has that name</source>
        <translation>같은 이름의 폴더, 장치 또는 파이프가 있습니다</translation>
    </message>
</context>
<context>
    <name>Why</name>
    <message>
        <source>Worker %1 was killed %2.</source>
        <translation>worker 프로세스(%1)가 %2에 강제 종료되었습니다.</translation>
    </message>
    <message>
        <source>Job and record had both been committed.</source>
        <translation>작업과 완료 기록은 모두 커밋된 뒤였습니다.</translation>
    </message>
    <message>
        <source>The job had been committed; no record of it had been stored.</source>
        <translation>작업은 커밋되었지만 완료 기록은 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The record had been committed, its job had not.</source>
        <translation>완료 기록은 커밋되었지만 작업은 커밋되지 않았습니다.</translation>
    </message>
    <message>
        <source>It had not stored anything.</source>
        <translation>아직 아무것도 저장하지 않은 상태였습니다.</translation>
    </message>
    <message>
        <source>Left in the file: %1.</source>
        <translation>파일에 남은 것: %1.</translation>
    </message>
    <message>
        <source>The client has no answer.</source>
        <translation>클라이언트는 응답을 받지 못했습니다.</translation>
    </message>
    <message>
        <source>A job stands without a stored record. A server that looks for the record will do the job again.</source>
        <translation>작업은 있는데 완료 기록이 없습니다. 다시 요청하면 서버는 기록을 찾지 못해 작업을 또 합니다.</translation>
    </message>
    <message>
        <source>A record stands without its job. A server that finds the record will never do the job.</source>
        <translation>완료 기록은 있는데 작업이 없습니다. 다시 요청해도 서버는 기록을 보고 작업을 하지 않습니다.</translation>
    </message>
    <message>
        <source>The client was told that its job is done, and no such job is in the file. No further retry will mend that while the request&apos;s number is remembered.</source>
        <translation>클라이언트는 처리되었다는 응답을 받았지만 파일에 그 작업이 없습니다. 서버가 이 요청 번호를 기억하는 한 다시 요청해도 작업은 생기지 않습니다.</translation>
    </message>
    <message>
        <source>Nothing has been run yet</source>
        <translation>아직 실행하지 않았습니다</translation>
    </message>
    <message>
        <source>A worker was killed; the client is still waiting</source>
        <translation>worker가 강제 종료되었고 클라이언트는 아직 기다립니다</translation>
    </message>
    <message>
        <source>The client tries again</source>
        <translation>클라이언트가 다시 시도합니다</translation>
    </message>
    <message>
        <source>Nothing was done</source>
        <translation>처리된 것이 없습니다</translation>
    </message>
    <message>
        <source>Choose a design, click a kill point on its rail, and run. The worker process is really killed there, and the client tries again.</source>
        <translation>설계를 고르고 단계 사이의 종료 지점을 누른 뒤 실행하세요. worker 프로세스가 그 자리에서 실제로 강제 종료되고 클라이언트가 다시 시도합니다.</translation>
    </message>
    <message>
        <source>A killed process shows no difference between the synchronous levels: what it had written is in the operating system&apos;s hands. They differ only when the machine stops.</source>
        <translation>프로세스가 강제 종료될 때는 synchronous 단계에 따른 차이가 없습니다. 이미 쓴 내용은 운영체제가 가지고 있기 때문입니다. 차이는 컴퓨터가 멈출 때만 나타납니다.</translation>
    </message>
    <message>
        <source>Worker %1 was killed inside %2, before its file operation %3: %4.</source>
        <translation>worker 프로세스(%1)가 %2 도중에 강제 종료되었습니다. 파일 연산 %3 직전이었습니다: %4.</translation>
    </message>
    <message>
        <source>The lab file is corrupt</source>
        <translation>실험 파일이 손상되었습니다</translation>
    </message>
    <message>
        <source>A step failed; what was not committed was rolled back: %1</source>
        <translation>단계 하나가 실패했고, 커밋하지 않은 내용은 되돌려졌습니다: %1</translation>
    </message>
    <message>
        <source>The job had been committed; its record was still in progress.</source>
        <translation>작업은 커밋되었지만 기록은 아직 ‘처리 중’이었습니다.</translation>
    </message>
    <message>
        <source>It had reserved the key: a record in progress had been committed, its job had not.</source>
        <translation>키만 예약한 상태였습니다. ‘처리 중’이라는 기록은 커밋되었지만 작업은 커밋되지 않았습니다.</translation>
    </message>
    <message>
        <source>The job stands, and its record is in progress for ever: every retry will be told to come back later, and nobody will be told the result.</source>
        <translation>작업은 있는데 기록은 계속 ‘처리 중’입니다. 재시도할 때마다 나중에 다시 오라는 응답만 받고, 아무도 결과를 알 수 없습니다.</translation>
    </message>
    <message>
        <source>The key is wedged</source>
        <translation>키가 ‘처리 중’에 묶였습니다</translation>
    </message>
    <message>
        <source>The request was first sent so long ago that its record may be gone: EXPIRED. It was refused, and nothing was done; the client must find out by other means whether it was done before.</source>
        <translation>요청을 처음 보낸 지 너무 오래되어 완료 기록이 지워졌을 수 있습니다: EXPIRED. 거절했고 아무것도 처리하지 않았습니다. 전에 처리되었는지는 클라이언트가 다른 방법으로 확인해야 합니다.</translation>
    </message>
    <message>
        <source>The message had been sent and marked: nothing was left to do.</source>
        <translation>메시지를 보내고 표시까지 마쳐, 남은 일이 없었습니다.</translation>
    </message>
    <message>
        <source>The message had been sent, but not marked as sent. The next relay cannot know that.</source>
        <translation>메시지는 보냈지만, 보냈다는 표시는 하지 못했습니다. 다음 전달 프로세스는 이미 보낸 줄 모릅니다.</translation>
    </message>
    <message>
        <source>The message had been marked as sent, and was not. The next relay passes it over.</source>
        <translation>메시지를 보냈다고 표시했지만 실제로는 보내지 못했습니다. 다음 전달 프로세스는 이 메시지를 건너뜁니다.</translation>
    </message>
    <message>
        <source>The mail had been sent: it is outside, and no rollback takes it back.</source>
        <translation>메일은 이미 나갔습니다. 데이터베이스 밖의 일이라 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>The payment had been made: it is outside, and no rollback takes it back.</source>
        <translation>결제는 이미 되었습니다. 데이터베이스 밖의 일이라 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>A mail tells of a job that does not exist.</source>
        <translation>메일은 나갔는데, 메일에서 알린 작업은 없습니다.</translation>
    </message>
    <message>
        <source>The payment was made, and nothing here tells of it. To compare the service&apos;s list with the records would show it.</source>
        <translation>결제는 되었는데 완료 기록이 없습니다. 결제 서비스의 목록과 완료 기록을 맞춰 보면(대사) 드러납니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done. The message is marked as sent, no mail was sent, and nobody will send it any more.</source>
        <translation>클라이언트는 처리되었다는 응답을 받았습니다. 그러나 메시지에는 보냈다는 표시만 있고 메일은 나가지 않았으며, 이제 보낼 프로세스도 없습니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done, and no mail was sent. The record answers every further retry, so that nobody will send it any more.</source>
        <translation>클라이언트는 처리되었다는 응답을 받았지만 메일은 나가지 않았습니다. 다시 요청해도 기록에 있는 결과만 돌려받으므로, 메일은 끝내 나가지 않습니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done, and nothing was charged. The record answers every further retry; only a comparison with the service&apos;s list shows what is missing.</source>
        <translation>클라이언트는 처리되었다는 응답을 받았지만 결제는 되지 않았습니다. 다시 요청해도 기록에 있는 결과만 돌려받으므로, 결제 서비스의 목록과 맞춰 보아야(대사) 빠진 결제가 드러납니다.</translation>
    </message>
    <message>
        <source>A worker was killed; the client will try again</source>
        <translation>worker가 강제 종료되었고 클라이언트가 곧 다시 시도합니다</translation>
    </message>
    <message>
        <source>The relay was killed</source>
        <translation>전달 프로세스가 강제 종료되었습니다</translation>
    </message>
    <message>
        <source>A worker was killed</source>
        <translation>worker가 강제 종료되었습니다</translation>
    </message>
    <message>
        <source>Another program changed the file too</source>
        <translation>다른 프로그램도 파일을 바꿨습니다</translation>
    </message>
    <message>
        <source>Asking again is safe here</source>
        <translation>이 경우 다시 요청해도 안전합니다</translation>
    </message>
    <message>
        <source>It was done once</source>
        <translation>한 번만 처리되었습니다</translation>
    </message>
    <message>
        <source>Only a part of it was done</source>
        <translation>일부만 처리되었습니다</translation>
    </message>
    <message>
        <source>Not safe here: something was done more than once</source>
        <translation>안전하지 않습니다: 중복이 생겼습니다</translation>
    </message>
    <message>
        <source>Not safe here: something was lost</source>
        <translation>안전하지 않습니다: 유실이 생겼습니다</translation>
    </message>
    <message>
        <source>What it had written by then was a whole commit, and it stayed.</source>
        <translation>그때까지 쓴 내용만으로 커밋이 완성되어 그대로 남았습니다.</translation>
    </message>
    <message>
        <source>What it had written by then was no whole commit, and nothing of it stayed.</source>
        <translation>그때까지 쓴 내용으로는 커밋이 완성되지 않아 아무것도 남지 않았습니다.</translation>
    </message>
    <message>
        <source>By then the WAL held the whole commit, but the index in shared memory did not tell of it yet. Another connection was open, so SQLite went by this index instead of reading the WAL anew, and overlooked the commit.</source>
        <translation>그때 WAL에는 커밋이 모두 쓰여 있었지만, 공유 메모리의 색인에는 아직 반영되지 않았습니다. 다른 연결이 열려 있어서 SQLite는 WAL을 새로 읽지 않고 이 색인을 따랐고, 그래서 커밋을 알아보지 못했습니다.</translation>
    </message>
    <message>
        <source>What it had inserted was never committed, so it never became valid.</source>
        <translation>넣은 내용은 커밋하지 않아 확정되지 않았습니다.</translation>
    </message>
    <message>
        <source>It left a hot journal of %1 bytes beside the file, by which the next reader undid the transaction.</source>
        <translation>파일 옆에 %1바이트의 핫 저널이 남았고, 다음에 파일을 연 쪽이 이 저널로 트랜잭션을 되돌렸습니다.</translation>
    </message>
    <message>
        <source>The header of the journal beside the file (%1 bytes) was still zeros: nothing had been written into the database yet, and SQLite left the journal alone.</source>
        <translation>파일 옆에 남은 저널(%1바이트)의 헤더는 아직 0이었습니다. 데이터베이스에는 아무것도 쓰기 전이어서, SQLite는 이 저널을 쓰지 않았습니다.</translation>
    </message>
    <message>
        <source>Its reply was lost on the way.</source>
        <translation>응답은 도중에 사라졌습니다.</translation>
    </message>
    <message>
        <source>The client had its reply already.</source>
        <translation>클라이언트는 이미 응답을 받은 뒤였습니다.</translation>
    </message>
    <message>
        <source>The message was still waiting in the outbox.</source>
        <translation>메시지는 아직 아웃박스에 있었습니다.</translation>
    </message>
    <message>
        <source>%1 found the request number used for another payload: PAYLOAD_CONFLICT. It did no job, and gave no result away.</source>
        <translation>%1에서 쓴 요청 번호는 이미 다른 내용에 쓰인 번호였습니다: PAYLOAD_CONFLICT. 새 작업을 넣지도, 기존 결과를 돌려주지도 않았습니다.</translation>
    </message>
    <message>
        <source>%1 found the file locked: BUSY. Nothing was done; the client may ask again.</source>
        <translation>%1에서는 파일이 잠겨 있었습니다: BUSY. 처리된 것이 없으므로 클라이언트는 다시 요청해도 됩니다.</translation>
    </message>
    <message>
        <source>%1 found the key reserved and not finished: IN_PROGRESS. It did no job; the client is to come back later.</source>
        <translation>%1에서는 키가 아직 ‘처리 중’이었습니다: IN_PROGRESS. 작업은 하지 않았고, 클라이언트는 나중에 다시 요청해야 합니다.</translation>
    </message>
    <message>
        <source>%1 found the key reserved and not finished: IN_PROGRESS. It did no job; the lease had %2 s left, and the client is to come back after that.</source>
        <translation>%1에서는 키가 아직 ‘처리 중’이었습니다: IN_PROGRESS. 작업은 하지 않았고, 클라이언트는 임대 기간이 끝나는 %2초 뒤에 다시 요청해야 합니다.</translation>
    </message>
    <message>
        <source>%1 came too late to reserve the key: another had it. IN_PROGRESS: it did no job; the client is to come back later.</source>
        <translation>%1에서는 다른 시도가 키를 먼저 예약했습니다: IN_PROGRESS. 작업은 하지 않았고, 클라이언트는 나중에 다시 요청해야 합니다.</translation>
    </message>
    <message>
        <source>%1 came to store its record when there was one with this key. The primary key refused a second one: KEY_TAKEN. SQLite undid only that INSERT.</source>
        <translation>%1에서 완료 기록을 저장하려 할 때는 같은 키의 기록이 이미 있었습니다. 기본 키가 두 번째 기록을 거절했습니다: KEY_TAKEN. SQLite는 실패한 INSERT 문만 되돌렸습니다.</translation>
    </message>
    <message>
        <source>%1 had lost the key: its lease had run out, and another had taken the key over: KEY_TAKEN.</source>
        <translation>%1에서는 임대 기간이 끝나 다른 시도에 키를 빼앗겼습니다: KEY_TAKEN.</translation>
    </message>
    <message>
        <source>The server&apos;s ROLLBACK removed the job that it had inserted.</source>
        <translation>먼저 넣은 작업은 서버의 ROLLBACK으로 취소되었습니다.</translation>
    </message>
    <message>
        <source>Another program has changed the file meanwhile. Its rows count too, so that this is the work of both.</source>
        <translation>그사이 다른 프로그램도 파일을 바꿨습니다. 그 프로그램이 넣은 행도 함께 세므로, 양쪽이 함께 만든 결과입니다.</translation>
    </message>
    <message>
        <source>The request was done once: one job and its record.</source>
        <translation>요청은 한 번만 처리되어 작업과 완료 기록이 하나씩 있습니다.</translation>
    </message>
    <message>
        <source>Each request was done once: one job and its record.</source>
        <translation>요청마다 한 번만 처리되어 작업과 완료 기록이 하나씩 있습니다.</translation>
    </message>
    <message>
        <source>One mail was sent for it.</source>
        <translation>메일은 한 통 나갔습니다.</translation>
    </message>
    <message>
        <source>One charge was made for it.</source>
        <translation>결제는 한 번 되었습니다.</translation>
    </message>
    <message>
        <source>Its message still waits in the outbox.</source>
        <translation>보낼 메시지는 아직 아웃박스에 있습니다.</translation>
    </message>
    <message>
        <source>Asking again adds nothing.</source>
        <translation>다시 요청해도 더 생기는 것은 없습니다.</translation>
    </message>
    <message>
        <source>The job stands once. Its record is gone, but whoever comes so late is refused, not served again.</source>
        <translation>작업은 하나뿐입니다. 완료 기록은 지워졌지만, 이렇게 늦게 온 요청은 다시 처리하지 않고 거절합니다.</translation>
    </message>
    <message>
        <source>The record says that the request is in progress. Nobody is at work on it, and no lease frees the key: every retry is told to come back later.</source>
        <translation>기록은 ‘처리 중’인데 처리하는 서버가 없고, 임대 기간도 없어 키가 풀리지 않습니다. 재시도할 때마다 나중에 다시 오라는 응답만 받습니다.</translation>
    </message>
    <message>
        <source>Job and record stand, and no mail was sent. Whoever asks again is answered from the record, and no mail is sent then either.</source>
        <translation>작업과 완료 기록은 있는데 메일이 나가지 않았습니다. 다시 요청하면 기록에 있는 결과만 돌려받고, 메일은 그때도 나가지 않습니다.</translation>
    </message>
    <message>
        <source>Job and record stand, and nothing was charged. Whoever asks again is answered from the record, and nothing is charged then either.</source>
        <translation>작업과 완료 기록은 있는데 결제가 되지 않았습니다. 다시 요청하면 기록에 있는 결과만 돌려받고, 결제는 그때도 되지 않습니다.</translation>
    </message>
    <message>
        <source>%1 came with another request number, so the server took it for a new request.</source>
        <translation>%1에서는 요청 번호가 달라, 서버가 새 요청으로 여겼습니다.</translation>
    </message>
    <message>
        <source>%1 did the job again without first looking for a record.</source>
        <translation>%1에서 완료 기록을 먼저 확인하지 않고 작업을 또 했습니다.</translation>
    </message>
    <message>
        <source>%1 did the job again, since no record told of the first.</source>
        <translation>%1에서는 첫 작업의 완료 기록이 없어 작업을 또 했습니다.</translation>
    </message>
    <message>
        <source>%1 had looked for a record before the other one was stored.</source>
        <translation>%1에서는 다른 시도가 완료 기록을 저장하기 전에 확인을 마쳤습니다.</translation>
    </message>
    <message>
        <source>No primary key refused its own record, and both jobs stayed.</source>
        <translation>두 번째 기록을 거절할 기본 키도 없어, 두 작업이 모두 남았습니다.</translation>
    </message>
    <message>
        <source>Its job had been committed before its record, so the primary key came too late.</source>
        <translation>작업을 완료 기록보다 먼저 커밋했으므로, 기본 키로 막기에는 이미 늦었습니다.</translation>
    </message>
    <message>
        <source>The payment service was given no key by which to know the same request again.</source>
        <translation>결제 서비스에 요청 번호를 넘기지 않아, 서비스는 같은 요청인지 알 수 없었습니다.</translation>
    </message>
    <message>
        <source>Try %1</source>
        <translation>%1 번째 시도</translation>
    </message>
    <message>
        <source>Try %1 of client %2</source>
        <translation>클라이언트 %2의 %1 번째 시도</translation>
    </message>
    <message>
        <source>Not done: nobody came back after the lease</source>
        <translation>처리되지 않았습니다: 임대 기간이 끝난 뒤 다시 온 요청이 없습니다</translation>
    </message>
    <message>
        <source>It was done, and no record of it is stored</source>
        <translation>처리되었지만 완료 기록이 없습니다</translation>
    </message>
    <message>
        <source>The job stands, its record is in progress, and no client asks any more. A retry after the end of the lease would take the key over and do the job again.</source>
        <translation>작업은 있는데 기록은 ‘처리 중’이고, 더 요청하는 클라이언트도 없습니다. 임대 기간이 끝난 뒤 재시도한다면 키를 넘겨받아 작업을 또 하게 됩니다.</translation>
    </message>
    <message>
        <source>The key is in progress, nobody is at work on it, and no client asks any more. A retry after the end of the lease would take the key over and do the job.</source>
        <translation>키는 ‘처리 중’인데 처리하는 서버가 없고, 더 요청하는 클라이언트도 없습니다. 임대 기간이 끝난 뒤 재시도한다면 키를 넘겨받아 작업을 하게 됩니다.</translation>
    </message>
    <message>
        <source>The same request was done %1 times.</source>
        <translation>같은 요청이 %1번 처리되었습니다.</translation>
    </message>
    <message>
        <source>Its record had been deleted in between, and without it nobody can know that the job was done before. The guarantee lasts for as long as the record is kept.</source>
        <translation>그사이 완료 기록이 지워져, 이미 처리했는지 알 수 없었습니다. 중복은 완료 기록을 보관하는 동안만 막을 수 있습니다.</translation>
    </message>
    <message>
        <source>The same message was sent %1 times: the outbox loses none, but the receiver did not know its number again.</source>
        <translation>같은 메시지가 %1번 나갔습니다. 아웃박스는 메시지를 잃지 않지만, 받는 쪽이 이미 받은 번호를 알아보지 못했습니다.</translation>
    </message>
    <message>
        <source>Its mail was sent %1 times, each time by another try.</source>
        <translation>메일이 %1번 나갔습니다. 시도마다 메일을 보냈기 때문입니다.</translation>
    </message>
    <message>
        <source>The mail carried no number by which the receiver could know it again.</source>
        <translation>메일에 번호가 없어, 받는 쪽은 같은 메일인지 알 수 없었습니다.</translation>
    </message>
    <message>
        <source>It was charged %1 times, each time by another try.</source>
        <translation>결제가 %1번 되었습니다. 각각 다른 시도에서 결제했습니다.</translation>
    </message>
    <message>
        <source>%1 took the reserved key over, since its lease had run out, did the job, and answered NEW with its number, %2.</source>
        <translation>%1에서는 임대 기간이 끝난 키를 넘겨받아 작업을 처리하고, 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 found no record of the request, so it did the job, and answered NEW with its number, %2.</source>
        <translation>%1에서는 이 요청의 완료 기록이 없어 작업을 처리하고, 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 met a worker with nothing about the request in its memory, so the job was done: NEW, with its number, %2.</source>
        <translation>%1에서는 worker의 메모리에 이 요청이 없어 작업을 처리하고, 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 found the record, so it did no job, and answered REPLAY with the job number stored there, %2.</source>
        <translation>%1에서는 완료 기록이 있어 작업을 다시 하지 않고, 기록된 작업 번호(%2)와 함께 REPLAY로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 met a worker that had the result in its memory, so no job was done: REPLAY, with the number of the first one, %2.</source>
        <translation>%1에서는 worker의 메모리에 결과가 있어 작업을 다시 하지 않고, 첫 작업의 번호(%2)와 함께 REPLAY로 응답했습니다.</translation>
    </message>
    <message>
        <source>Jobs that had been committed: %1 of %2, one for each item; no record of them had been stored.</source>
        <translation>항목마다 하나씩인 작업 %2개 중 %1개가 커밋되었고, 완료 기록은 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>As JSON both payloads say the same. This design compares them as text, and there every letter counts.</source>
        <translation>JSON으로 보면 두 내용은 같습니다. 하지만 이 설계는 내용을 글자 그대로 비교하므로 한 글자만 달라도 다른 내용입니다.</translation>
    </message>
    <message>
        <source>Each of its %1 items was done once: a job for each, and one record for all.</source>
        <translation>항목 %1개가 모두 한 번씩 처리되어 작업이 항목마다 하나씩, 완료 기록은 전체에 하나 있습니다.</translation>
    </message>
    <message>
        <source>Items without a job: %1 of %2.</source>
        <translation>작업이 없는 항목: %2개 중 %1개.</translation>
    </message>
    <message>
        <source>Items of the request that were done more than once: %1 of %2.</source>
        <translation>두 번 이상 처리된 항목: %2개 중 %1개.</translation>
    </message>
    <message>
        <source>Two relays had picked it from the outbox before either had marked it as sent.</source>
        <translation>전달 프로세스 둘이 같은 메시지를 골랐고, 그때까지 어느 쪽도 보냈다고 표시하지 않았습니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done. Items without a job: %1 of %2. No further retry will mend that while the record stands.</source>
        <translation>클라이언트는 모두 처리됐다는 응답을 받았습니다. 하지만 항목 %2개 중 %1개에는 작업이 없습니다. 기록이 남아 있는 한 다시 요청해도 채워지지 않습니다.</translation>
    </message>
    <message>
        <source>The call to the service had failed, but by then the record said that all was done.</source>
        <translation>외부 서비스 호출은 실패했는데, 기록에는 이미 모두 처리된 것으로 남아 있었습니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done. Nothing of it is left: another program has deleted it.</source>
        <translation>클라이언트는 처리되었다는 응답을 받았지만 지금은 아무것도 남아 있지 않습니다. 다른 프로그램이 지웠습니다.</translation>
    </message>
    <message>
        <source>%1 answered NEW before its job was committed.</source>
        <translation>%1: 작업을 커밋하기 전에 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done when it was not yet, and the rest was never done. Who has an answer does not ask again.</source>
        <translation>아직 다 처리하지 않았는데 클라이언트는 처리됐다는 응답을 받았고, 남은 단계는 끝내 실행되지 않았습니다. 응답을 받은 클라이언트는 다시 요청하지 않습니다.</translation>
    </message>
    <message>
        <source>Lost on their way: requests %1, replies %2.</source>
        <translation>가는 도중 사라진 메시지: 요청 %1개, 응답 %2개.</translation>
    </message>
    <message>
        <source>Doubled on their way: requests %1, replies %2.</source>
        <translation>가는 도중 둘로 늘어난 메시지: 요청 %1개, 응답 %2개.</translation>
    </message>
    <message>
        <source>An answer came when the client did not wait for it any more.</source>
        <translation>클라이언트가 더는 기다리지 않을 때 응답이 왔습니다.</translation>
    </message>
    <message>
        <source>The run is under way</source>
        <translation>실행이 진행 중입니다</translation>
    </message>
    <message>
        <source>Held back, and still to come: %1.</source>
        <translation>붙잡아 두어 아직 도착하지 않은 메시지: %1개.</translation>
    </message>
    <message>
        <source>The job had been committed, and carries the number of its request.</source>
        <translation>작업은 커밋되었고, 요청 번호가 함께 저장되어 있습니다.</translation>
    </message>
    <message>
        <source>The job had been committed, and the cache had its number.</source>
        <translation>작업은 커밋되었고, 캐시에도 번호가 들어간 뒤였습니다.</translation>
    </message>
    <message>
        <source>The cache had its number: that is outside, and no rollback takes it back.</source>
        <translation>캐시에는 번호가 이미 들어갔습니다. 데이터베이스 밖의 일이라 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>%1 found the record in progress, and its job. It went on where the last try had stopped, and answered NEW with the job&apos;s number, %2.</source>
        <translation>%1에서는 ‘처리 중’인 기록과 그 작업을 찾아, 지난 시도가 멈춘 곳부터 이어서 하고 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 stored the job with the request&apos;s key. None had that key, so it answered NEW with the job&apos;s number, %2.</source>
        <translation>%1에서는 작업을 요청의 키와 함께 저장했습니다. 같은 키의 작업이 없었으므로 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 set the value, and answered NEW with the number of its row, %2.</source>
        <translation>%1에서는 값을 설정하고, 그 행의 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 asked a cache that did not know the number, so it did the job, and answered NEW with its number, %2.</source>
        <translation>%1에서는 캐시에 이 번호가 없어 작업을 처리하고, 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 found the job that carries this key, so it did none, and answered REPLAY with its number, %2.</source>
        <translation>%1에서는 같은 키의 작업이 이미 있어 다시 하지 않고, 그 작업 번호(%2)와 함께 REPLAY로 응답했습니다.</translation>
    </message>
    <message>
        <source>%1 asked a cache that knew the number, so it did no job, and answered REPLAY with what the cache had, %2.</source>
        <translation>%1에서는 캐시에 이 번호가 있어 작업을 하지 않고, 캐시에 있던 결과(%2)와 함께 REPLAY로 응답했습니다.</translation>
    </message>
    <message>
        <source>When %1 came to finish the record, another try had done so: REPLAY, with the number of the job, %2.</source>
        <translation>%1에서 완료 기록을 완성하려 할 때는 다른 시도가 이미 완성한 뒤였습니다. 작업 번호(%2)와 함께 REPLAY로 응답했습니다.</translation>
    </message>
    <message>
        <source>Another request has changed the value since the one that this request follows: EXPIRED. It was refused, and the newer value stands.</source>
        <translation>이 요청이 뒤따르는 요청 이후에 다른 요청이 값을 바꿨습니다: EXPIRED. 요청은 거절되었고 새 값이 그대로 있습니다.</translation>
    </message>
    <message>
        <source>Over HTTP that is status %1, as the IETF draft “The Idempotency-Key HTTP Header Field” has it.</source>
        <translation>HTTP에서는 상태 코드 %1에 해당합니다(IETF 초안 “The Idempotency-Key HTTP Header Field”).</translation>
    </message>
    <message>
        <source>The request took effect once: there is one job, and a retry finds or replaces that same row.</source>
        <translation>요청의 효과는 한 번만 남았습니다. 작업은 하나이고, 재시도는 같은 행을 찾거나 덮어쓸 뿐입니다.</translation>
    </message>
    <message>
        <source>The request was done once: one job, and the cache has its number.</source>
        <translation>요청은 한 번만 처리되어, 작업이 하나 있고 캐시에 번호가 있습니다.</translation>
    </message>
    <message>
        <source>Each request was done once.</source>
        <translation>요청마다 한 번만 처리되었습니다.</translation>
    </message>
    <message>
        <source>The job stands, its record is in progress, and no client asks any more. A retry would go on where the last try stopped.</source>
        <translation>작업은 있는데 기록은 ‘처리 중’이고, 더 요청하는 클라이언트도 없습니다. 재시도한다면 지난 시도가 멈춘 곳부터 이어서 하게 됩니다.</translation>
    </message>
    <message>
        <source>The client was told that its value is set. An older request came after that, and put its own in that place.</source>
        <translation>클라이언트는 값을 설정했다는 응답을 받았습니다. 그 뒤에 더 오래된 요청이 늦게 와서 자기 값으로 바꿔 놓았습니다.</translation>
    </message>
    <message>
        <source>%1 did the job before it looked whether that had been done. Then it answered %2.</source>
        <translation>%1에서는 이미 처리한 요청인지 확인하기 전에 작업부터 했습니다. 그다음에 보낸 응답: %2.</translation>
    </message>
    <message>
        <source>%1 did not look for a record. It did the job, and answered NEW with its number, %2.</source>
        <translation>%1에서는 완료 기록을 확인하지 않고 작업을 처리해, 작업 번호(%2)와 함께 NEW로 응답했습니다.</translation>
    </message>
    <message>
        <source>Process %1 was killed (%2).</source>
        <translation>강제 종료된 곳: %2(프로세스 %1).</translation>
    </message>
    <message>
        <source>%1 called the payment service again. The service knew the key, and did not charge a second time.</source>
        <translation>%1에서는 결제 서비스를 다시 호출했습니다. 서비스가 이미 아는 번호였으므로 다시 결제되지는 않았습니다.</translation>
    </message>
    <message>
        <source>The client was told that all is done, but the reconciliation found no record for its charge, and paid it back.</source>
        <translation>클라이언트는 모두 끝났다는 응답을 받았지만, 결제 기록을 맞춰 볼 때 그 결제의 완료 기록이 없어 환불되었습니다.</translation>
    </message>
    <message>
        <source>Done once in this interleaving</source>
        <translation>이 실행 순서에서는 한 번 처리되었습니다</translation>
    </message>
    <message>
        <source>Not safe here: reconciliation had to repair it</source>
        <translation>안전하지 않습니다: 대사로 바로잡아야 했습니다</translation>
    </message>
    <message>
        <source>No job or record is stored, and no client received a success reply.</source>
        <translation>저장된 작업도 완료 기록도 없고, 성공 응답을 받은 클라이언트도 없습니다.</translation>
    </message>
    <message>
        <source>No process was killed and no message was dropped or duplicated, so this run does not test those faults.</source>
        <translation>종료된 프로세스도, 유실되거나 중복된 메시지도 없었으므로 이 실행은 그런 장애를 시험하지 않았습니다.</translation>
    </message>
    <message>
        <source>Charges refunded by reconciliation: %1. A refund compensates for a wrong charge; it does not prevent one.</source>
        <translation>대사로 환불한 결제: %1건. 환불은 잘못된 결제를 보상할 뿐, 막지는 못합니다.</translation>
    </message>
    <message>
        <source>Missing charges made by reconciliation: %1.</source>
        <translation>누락되어 대사로 처리한 결제: %1건.</translation>
    </message>
    <message>
        <source>The request has one job but %1 records.</source>
        <translation>이 요청의 작업은 하나인데 완료 기록은 %1개입니다.</translation>
    </message>
    <message>
        <source>The client received a success reply, but a job, email or charge is missing. The client has no reason to retry.</source>
        <translation>클라이언트는 성공 응답을 받았지만 작업, 메일, 결제 중 빠진 것이 있습니다. 클라이언트는 재시도할 이유가 없습니다.</translation>
    </message>
</context>
<context>
    <name>Window</name>
    <message>
        <source>Theme: light or dark.</source>
        <translation>테마: light 또는 dark.</translation>
    </message>
    <message>
        <source>The kill point to begin with.</source>
        <translation>처음에 고를 종료 지점.</translation>
    </message>
    <message>
        <source>Run the experiment, save a picture of the window, and end.</source>
        <translation>실험을 실행하고 창의 그림을 저장한 뒤 끝냅니다.</translation>
    </message>
    <message>
        <source>Size of that picture.</source>
        <translation>그 그림의 크기.</translation>
    </message>
    <message>
        <source>The lab file to work on; made if it is missing.</source>
        <translation>작업할 실험 파일. 없으면 만듭니다.</translation>
    </message>
    <message>
        <source>--theme: “%1” is none of light, dark</source>
        <translation>--theme: ‘%1’: light, dark 가운데 하나여야 합니다</translation>
    </message>
    <message>
        <source>--size: “%1” is not WIDTHxHEIGHT, as in 1366x768</source>
        <translation>--size: ‘%1’: 1366x768처럼 너비x높이여야 합니다</translation>
    </message>
    <message>
        <source>The window works on one lab file at a time.</source>
        <translation>창은 한 번에 실험 파일 하나만 다룹니다.</translation>
    </message>
    <message>
        <source>there is no display for the window; retrylab --help lists what works in the terminal</source>
        <translation>창을 띄울 디스플레이가 없습니다. 터미널에서 되는 일은 retrylab --help에 있습니다</translation>
    </message>
    <message>
        <source>A folder with lessons of your own.</source>
        <translation>직접 만든 수업이 들어 있는 폴더.</translation>
    </message>
    <message>
        <source>--lessons: “%1” is not a folder</source>
        <translation>--lessons: ‘%1’: 폴더가 아닙니다</translation>
    </message>
    <message>
        <source>The design to begin with: a built-in one, or a design file.</source>
        <translation>처음에 고를 설계: 내장 설계 또는 설계 파일.</translation>
    </message>
</context>
<context>
    <name>retrylab::AnswerField</name>
    <message>
        <source>jobs</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>records</source>
        <translation>완료 기록</translation>
    </message>
    <message>
        <source>Your answer</source>
        <translation>답</translation>
    </message>
    <message>
        <source>In your own words</source>
        <translation>자신의 말로 적어 보세요</translation>
    </message>
    <message>
        <source>Break it in the lab</source>
        <translation>실험실에서 무너뜨리기</translation>
    </message>
    <message>
        <source>⚠ Only the first %L1 characters are saved. Shorten your answer.</source>
        <translation>⚠ 처음 %L1자까지만 저장됩니다. 답을 줄이세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::Appearance</name>
    <message>
        <source>Larger text</source>
        <translation>글자 크게</translation>
    </message>
    <message>
        <source>Smaller text</source>
        <translation>글자 작게</translation>
    </message>
    <message>
        <source>Normal text size</source>
        <translation>보통 글자 크기</translation>
    </message>
    <message>
        <source>Switch the language</source>
        <translation>언어를 바꿉니다</translation>
    </message>
    <message>
        <source>As the desktop</source>
        <translation>데스크톱을 따름</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>밝게</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>어둡게</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>테마</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>언어</translation>
    </message>
</context>
<context>
    <name>retrylab::BreakForm</name>
    <message>
        <source>All %1 schedules of %2 workers, from %3 runs with real processes on real files.</source>
        <translation>worker %2개의 실행 순서 %1가지 전부. 실제 파일에서 실제 프로세스로 %3번 실행했습니다.</translation>
    </message>
    <message>
        <source>Not complete: %1 schedules of %2 workers so far, from %3 runs with real processes on real files.</source>
        <translation>미완료: 지금까지 worker %2개의 실행 순서 %1가지. 실제 파일에서 실제 프로세스로 %3번 실행했습니다.</translation>
    </message>
    <message>
        <source>Different states: %1.</source>
        <translation>서로 다른 상태: %1가지.</translation>
    </message>
    <message>
        <source>Rounds with real processes on real files: %1. Kills between two file operations of a step: %2.</source>
        <translation>실제 파일에서 실제 프로세스로 돌린 횟수: %1. 단계 안의 파일 연산 사이에서 종료한 횟수: %2.</translation>
    </message>
    <message>
        <source>Deaths of a service: %1.</source>
        <translation>외부 서비스가 종료된 횟수: %1.</translation>
    </message>
    <message>
        <source>Who goes when is forced, step by step: the same list comes out every time. Who holds a lock and who waits is SQLite&apos;s own word.</source>
        <translation>누가 언제 진행할지는 한 단계씩 정해 주므로 언제나 같은 목록이 나옵니다. 누가 잠금을 잡고 누가 기다리는지는 SQLite가 알려 준 그대로입니다.</translation>
    </message>
    <message>
        <source>In each round chance decides which worker goes on, which client stops waiting and which process dies. After three tries the clients are left in peace until they are answered. Then every request is looked up in the file.</source>
        <translation>매번 어느 worker가 나아가고, 어느 클라이언트가 기다리기를 그만두고, 어느 프로세스가 죽는지를 무작위로 정합니다. 세 번 시도한 뒤에는 응답을 받을 때까지 방해하지 않습니다. 그런 다음 요청마다 파일에 무엇이 남았는지 확인합니다.</translation>
    </message>
    <message>
        <source>These were the kill points alone; “Try to break it” does the rest.</source>
        <translation>여기까지는 종료 지점만 시험했습니다. 나머지는 ‘허점 찾기’를 누르면 시험합니다.</translation>
    </message>
    <message>
        <source>Not tried yet</source>
        <translation>아직 시험하지 않았습니다</translation>
    </message>
    <message>
        <source>Really run so far: %1. Places where something else could go next, still to try: %2.</source>
        <translation>지금까지 실제로 실행: %1번. 다른 쪽이 먼저 갈 수 있어 더 시험할 자리: %2곳.</translation>
    </message>
    <message>
        <source>Killing it at each point.</source>
        <translation>지점마다 강제 종료하고 있습니다.</translation>
    </message>
    <message>
        <source>Two workers with the same request, in every order.</source>
        <translation>같은 요청을 동시에 처리하는 두 worker를 모든 순서로 실행하고 있습니다.</translation>
    </message>
    <message>
        <source>The same, with every kill.</source>
        <translation>여기에 모든 강제 종료를 더해 실행하고 있습니다.</translation>
    </message>
    <message>
        <source>%1 Runs so far: %2, known to be left: %3.</source>
        <translation>%1 지금까지 실행 %2번, 남은 것으로 알려진 실행 %3번.</translation>
    </message>
    <message>
        <source>every kill and order</source>
        <translation>모든 종료 지점과 순서</translation>
    </message>
    <message>
        <source>Kill a worker at every point, and try every order of two workers&apos; steps, with real processes</source>
        <translation>실제 프로세스로, worker를 모든 지점에서 강제 종료하고 두 worker의 단계가 섞이는 모든 순서를 시험합니다</translation>
    </message>
    <message>
        <source>orders of workers</source>
        <translation>worker들의 실행 순서</translation>
    </message>
    <message>
        <source>Run every order in which the workers can take their steps, with real processes on real files</source>
        <translation>worker들의 단계가 섞일 수 있는 모든 순서를 실제 파일에서 실제 프로세스로 실행합니다</translation>
    </message>
    <message>
        <source>by chance</source>
        <translation>무작위 종료</translation>
    </message>
    <message>
        <source>Kill workers, relay and services at random places while the clients retry, round after round</source>
        <translation>클라이언트가 재시도하는 동안 worker, 전달 프로세스, 외부 서비스를 아무 지점에서나 강제 종료하기를 되풀이합니다</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>worker 수</translation>
    </message>
    <message>
        <source>How many clients send the same request at the same time, each to a worker of its own</source>
        <translation>이만큼의 클라이언트가 같은 요청을 동시에, 저마다 다른 worker에게 보냅니다</translation>
    </message>
    <message>
        <source>with every kill</source>
        <translation>모든 강제 종료까지</translation>
    </message>
    <message>
        <source>Also kill one worker, at every place of every schedule</source>
        <translation>모든 실행 순서의 모든 자리에서 worker 하나를 강제 종료하는 경우까지 시험합니다</translation>
    </message>
    <message>
        <source>run each by itself</source>
        <translation>하나하나 따로 실행</translation>
    </message>
    <message>
        <source>Run every schedule from its start to its end, also where it comes to a state that was seen before. Without it, schedules that have come to the same state go on together: fewer runs tell the same.</source>
        <translation>이미 본 상태에 이르더라도 모든 실행 순서를 처음부터 끝까지 실행합니다. 끄면 같은 상태에 이른 실행 순서는 함께 이어 가므로, 더 적은 실행으로 같은 결과를 얻습니다.</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>How many ask at the same time: sometimes each its own request, sometimes all the same one</source>
        <translation>동시에 요청하는 클라이언트 수. 저마다 다른 요청을 보낼 때도 있고, 모두 같은 요청을 보낼 때도 있습니다</translation>
    </message>
    <message>
        <source>Kills</source>
        <translation>종료 횟수</translation>
    </message>
    <message>
        <source>It ends when this many workers have been killed</source>
        <translation>worker를 이만큼 강제 종료하면 끝납니다</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source>All chance follows from it: the same seed, the same kills</source>
        <translation>무작위 선택은 모두 이 수에서 나옵니다. 시드가 같으면 종료되는 자리도 같습니다</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>PRAGMA journal_mode: it decides what a reader and a writer can do at the same time</source>
        <translation>PRAGMA journal_mode: 읽는 쪽과 쓰는 쪽이 동시에 할 수 있는 일을 정합니다</translation>
    </message>
    <message>
        <source>Try to break it</source>
        <translation>허점 찾기</translation>
    </message>
    <message>
        <source>A program of my own…</source>
        <translation>직접 만든 프로그램…</translation>
    </message>
    <message>
        <source>Attack a program that you have written, in any language</source>
        <translation>직접 만든 프로그램을 공격합니다. 어떤 언어로 만들었든 됩니다</translation>
    </message>
    <message>
        <source>One client, and messages lost, doubled and late.</source>
        <translation>클라이언트 하나, 사라지거나 두 번 오거나 늦는 메시지.</translation>
    </message>
    <message>
        <source>with messages lost, doubled and late</source>
        <translation>메시지가 사라지거나 두 번 오거나 늦는 경우도</translation>
    </message>
    <message>
        <source>Requests and replies can also be lost, doubled and late. Orders are then those of one client that asks twice at most.</source>
        <translation>요청과 응답이 사라지거나 두 번 오거나 늦을 수도 있습니다. 이때 실행 순서는 많아야 두 번 요청하는 클라이언트 하나에 대한 것입니다.</translation>
    </message>
    <message>
        <source>My own program (Linux only)</source>
        <translation>내 프로그램(Linux 전용)</translation>
    </message>
</context>
<context>
    <name>retrylab::BreakView</name>
    <message>
        <source>Where it breaks</source>
        <translation>문제가 생기는 경우</translation>
    </message>
    <message>
        <source>How it can end</source>
        <translation>나올 수 있는 결과</translation>
    </message>
    <message>
        <source>How the requests ended</source>
        <translation>요청 결과</translation>
    </message>
    <message>
        <source>What breaks it appears here as soon as it is found…</source>
        <translation>허점이 드러나는 대로 여기에 나타납니다…</translation>
    </message>
    <message>
        <source>Nothing has broken it.</source>
        <translation>아무 허점도 드러나지 않았습니다.</translation>
    </message>
    <message>
        <source>Try to break the design to see how it can end.</source>
        <translation>‘허점 찾기’를 누르면 어떻게 끝날 수 있는지 여기에 나옵니다.</translation>
    </message>
    <message>
        <source>kills</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>retries</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>requests</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>Here a story of a few steps will show how each fault comes about.</source>
        <translation>결함이 어떻게 생기는지 몇 단계의 과정으로 여기에 보여 줍니다.</translation>
    </message>
    <message>
        <source>The first of each fault is made short when the kills are done.</source>
        <translation>강제 종료가 끝나면 결함마다 처음 나온 과정을 짧게 간추립니다.</translation>
    </message>
    <message>
        <source>No request ended so.</source>
        <translation>이렇게 끝난 요청은 없습니다.</translation>
    </message>
    <message>
        <source>Choose a fault to see how it comes about.</source>
        <translation>결함을 고르면 어떻게 생기는지 보여 줍니다.</translation>
    </message>
    <message>
        <source>There is no fault to tell of.</source>
        <translation>보여 줄 결함이 없습니다.</translation>
    </message>
    <message>
        <source>The ways in which the attacks have broken the design, the shortest first. The chosen one is shown beside.</source>
        <translation>공격에서 문제가 드러난 경우를 짧은 것부터 보여 줍니다. 고른 것은 옆에 자세히 나옵니다.</translation>
    </message>
    <message>
        <source>The ways in which the schedules end, and how many end so. The chosen one is shown beside, by the shortest schedule that leads there.</source>
        <translation>실행 순서들이 끝나는 방식과 그렇게 끝나는 실행 순서의 수입니다. 고른 방식으로 끝나는 가장 짧은 실행 순서를 옆에 보여 줍니다.</translation>
    </message>
    <message>
        <source>Each request is looked up in the file when its round is over, whatever its client was told.</source>
        <translation>한 회가 끝날 때마다, 클라이언트가 무슨 응답을 받았든 요청별로 파일을 직접 확인합니다.</translation>
    </message>
    <message>
        <source>jobs · records, schedules</source>
        <translation>작업 · 완료 기록, 실행 순서 수</translation>
    </message>
    <message>
        <source>One schedule after the other is run…</source>
        <translation>실행 순서를 하나씩 실행하고 있습니다…</translation>
    </message>
    <message>
        <source>No single kill has broken it.</source>
        <translation>프로세스 하나를 종료하는 것만으로는 문제가 생기지 않았습니다.</translation>
    </message>
    <message>
        <source>&lt;big&gt;&lt;b&gt;%1&lt;/b&gt;&lt;/big&gt; %2</source>
        <translation>%2 &lt;big&gt;&lt;b&gt;%1&lt;/b&gt;&lt;/big&gt;</translation>
    </message>
    <message>
        <source>After a kill, the client may never receive its result.</source>
        <translation>종료 뒤에 클라이언트가 결과를 끝내 받지 못할 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::ChaosPlot</name>
    <message>
        <source>Here the kills and the ends of the requests are counted over time.</source>
        <translation>강제 종료 횟수와 요청 결과가 시간에 따라 여기에 그려집니다.</translation>
    </message>
    <message>
        <source>kills</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1초</translation>
    </message>
    <message>
        <source>Kills and ends over time</source>
        <translation>시간에 따른 강제 종료와 결과</translation>
    </message>
    <message>
        <source>How many workers were killed and how many requests have ended in each way, from the start to now.</source>
        <translation>시작부터 지금까지 worker를 몇 번 종료했고, 요청이 각각 몇 개씩 어떻게 끝났는지 보여 줍니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::ChoiceBar</name>
    <message>
        <source>%1 more</source>
        <translation>%1개 더</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>All designs, in groups</source>
        <translation>모든 설계를 종류별로 보여 줍니다</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>How many send requests</source>
        <translation>요청을 보내는 클라이언트의 수</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: how much SQLite waits for the disk</source>
        <translation>PRAGMA synchronous: SQLite가 디스크를 얼마나 기다리는가</translation>
    </message>
    <message>
        <source>More</source>
        <translation>더 보기</translation>
    </message>
    <message>
        <source>All other settings: the request, tries and pauses, journal, services</source>
        <translation>나머지 설정: 요청, 시도 횟수와 간격, 저널, 외부 서비스</translation>
    </message>
    <message>
        <source>These settings came from “%1”, for this time only.</source>
        <translation>‘%1’에서 가져온 설정이며, 이번에만 씁니다.</translation>
    </message>
    <message>
        <source>Back to my own settings</source>
        <translation>원래 설정으로 돌아가기</translation>
    </message>
    <message>
        <source>Everything here as it was before</source>
        <translation>가져오기 전의 설정으로 모두 되돌립니다</translation>
    </message>
    <message>
        <source>Which design should I use?</source>
        <translation>어떤 설계를 써야 할까요?</translation>
    </message>
    <message>
        <source>Back to the questions</source>
        <translation>질문으로 돌아가기</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassAnswerList</name>
    <message>
        <source>right</source>
        <translation>정답</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>답</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassQuestionList</name>
    <message>
        <source>%1 of %2 right</source>
        <translation>%2명 중 %1명 정답</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>질문</translation>
    </message>
    <message>
        <source>Commonest mistake: %1, made by %2</source>
        <translation>가장 흔한 오답: %1 (%2명)</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassWindow</name>
    <message>
        <source>Every answer</source>
        <translation>모든 답</translation>
    </message>
    <message>
        <source>A class&apos;s answers: %1</source>
        <translation>학급의 답: %1</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>읽는 중…</translation>
    </message>
    <message>
        <source>No answers are in this folder.</source>
        <translation>이 폴더에는 제출한 답이 없습니다.</translation>
    </message>
    <message>
        <source>Hide names</source>
        <translation>이름 숨기기</translation>
    </message>
    <message>
        <source>Numbers in the place of names, for the class to see (%1)</source>
        <translation>학생들에게 보여 줄 때 이름 대신 번호를 씁니다(%1)</translation>
    </message>
    <message>
        <source>Tables…</source>
        <translation>표…</translation>
    </message>
    <message>
        <source>Copy or save what is shown here, as CSV, JSON, Markdown or LaTeX</source>
        <translation>여기 보이는 내용을 CSV, JSON, Markdown, LaTeX로 복사하거나 저장합니다</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>질문</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>학습자</translation>
    </message>
    <message>
        <source>Files to look at (%1)</source>
        <translation>살펴볼 파일(%1)</translation>
    </message>
    <message>
        <source>No graded answer has been handed in.</source>
        <translation>채점할 답이 제출되지 않았습니다.</translation>
    </message>
    <message>
        <source>Files to look at</source>
        <translation>살펴볼 파일</translation>
    </message>
    <message>
        <source>Nobody gave the right answer: %1</source>
        <translation>맞힌 사람이 없습니다. 정답: %1</translation>
    </message>
    <message>
        <source>Learners: %1 · first answers; of tasks, the best solution</source>
        <translation>학습자 %1명 · 문제는 첫 답, 과제는 가장 좋은 풀이</translation>
    </message>
    <message>
        <source>Skipped files: %1</source>
        <translation>건너뛴 파일: %1개</translation>
    </message>
    <message>
        <source>Written answers</source>
        <translation>서술형 답</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassWrittenView</name>
    <message>
        <source>First answer: %1</source>
        <translation>처음 답: %1</translation>
    </message>
    <message>
        <source>Last answer: %1</source>
        <translation>마지막 답: %1</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>질문</translation>
    </message>
    <message>
        <source>Written answers</source>
        <translation>서술형 답</translation>
    </message>
</context>
<context>
    <name>retrylab::CodePanel</name>
    <message>
        <source>The design in %1.</source>
        <translation>%1 코드로 본 설계.</translation>
    </message>
    <message>
        <source>Now line %1: %2</source>
        <translation>지금 %1번째 줄: %2</translation>
    </message>
    <message>
        <source>The server died at line %1: %2</source>
        <translation>서버가 죽은 곳, %1번째 줄: %2</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>Save a program to take home</source>
        <translation>따로 실행할 프로그램으로 저장</translation>
    </message>
    <message>
        <source>Language of the code</source>
        <translation>코드의 언어</translation>
    </message>
    <message>
        <source>In which language the design is shown and saved</source>
        <translation>설계를 보여 주고 저장할 프로그래밍 언어</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>A program that needs no lab: it starts a server, kills it at the chosen point, and asks again</source>
        <translation>Retry Lab 없이 실행되는 프로그램입니다. 서버를 띄우고, 고른 지점에서 강제 종료한 뒤 다시 요청합니다</translation>
    </message>
    <message>
        <source>The design as the code of a server. Coloured lines happen now; a cross stands where a server died.</source>
        <translation>설계를 서버의 코드로 보여 줍니다. 색칠된 줄이 지금 실행되는 곳이고, ×표는 서버가 죽은 곳입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::DeliveryBar</name>
    <message>
        <source>reply to client %1, try %2</source>
        <translation>클라이언트 %1에 보낸 응답, %2 번째 시도</translation>
    </message>
    <message>
        <source>request of client %1, try %2</source>
        <translation>클라이언트 %1의 요청, %2 번째 시도</translation>
    </message>
    <message>
        <source>Message on its way</source>
        <translation>가는 중인 메시지</translation>
    </message>
    <message>
        <source>On their way:</source>
        <translation>가는 중인 메시지:</translation>
    </message>
    <message>
        <source>The reply is on its way:</source>
        <translation>응답이 가는 중:</translation>
    </message>
    <message>
        <source>The request is on its way:</source>
        <translation>요청이 가는 중:</translation>
    </message>
    <message>
        <source>Lose it</source>
        <translation>없애기</translation>
    </message>
    <message>
        <source>It never arrives.</source>
        <translation>끝내 도착하지 않습니다.</translation>
    </message>
    <message>
        <source>Double it</source>
        <translation>두 번 보내기</translation>
    </message>
    <message>
        <source>It arrives twice, as a network may deliver it.</source>
        <translation>네트워크에서 그럴 수 있듯이 두 번 도착합니다.</translation>
    </message>
    <message>
        <source>Hold it back</source>
        <translation>붙잡아 두기</translation>
    </message>
    <message>
        <source>It stays on its way until you let it arrive: after the retry, or after the record is gone.</source>
        <translation>재시도가 끝난 뒤든 기록이 지워진 뒤든, 도착시킬 때까지 도중에 머뭅니다.</translation>
    </message>
    <message>
        <source>Let it arrive</source>
        <translation>도착시키기</translation>
    </message>
    <message>
        <source>It arrives now.</source>
        <translation>지금 도착합니다.</translation>
    </message>
    <message>
        <source>The reply is held back:</source>
        <translation>붙잡아 둔 응답:</translation>
    </message>
    <message>
        <source>The request is held back:</source>
        <translation>붙잡아 둔 요청:</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignBench</name>
    <message>
        <source>Steps to build from: drag them onto the rail</source>
        <translation>쓸 수 있는 단계: 아래 단계 그림으로 끌어 놓으세요</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>되돌리기</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>다시 하기</translation>
    </message>
    <message>
        <source>Change steps</source>
        <translation>단계 바꾸기</translation>
    </message>
    <message>
        <source>Build a design of your own: its steps, its title, its file</source>
        <translation>설계를 직접 만듭니다. 단계와 제목을 바꾸고 파일로 저장할 수 있습니다</translation>
    </message>
    <message>
        <source>The relay, which empties the outbox:</source>
        <translation>아웃박스를 비우는 전달 프로세스:</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>코드</translation>
    </message>
    <message>
        <source>The design as the code of a server, which changes with its steps</source>
        <translation>설계를 서버의 코드로 보여 줍니다. 단계를 바꾸면 코드도 바뀝니다</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignForm</name>
    <message>
        <source>Designs (*.json)</source>
        <translation>설계 (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>Open a design</source>
        <translation>설계 열기</translation>
    </message>
    <message>
        <source>Save the design</source>
        <translation>설계 저장</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>Any design to start from, or one of your own</source>
        <translation>출발점으로 삼을 설계, 또는 직접 만든 설계</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>제목</translation>
    </message>
    <message>
        <source>What your design is called. A built-in one stays as it is: your first change makes a copy.</source>
        <translation>내 설계의 이름입니다. 기본 설계는 그대로 남고, 처음 고칠 때 사본이 생깁니다.</translation>
    </message>
    <message>
        <source>primary key on requests</source>
        <translation>requests에 기본 키</translation>
    </message>
    <message>
        <source>PRIMARY KEY(scope, rid): SQLite refuses a second record with the same key</source>
        <translation>PRIMARY KEY(scope, rid): 키가 같은 두 번째 완료 기록을 SQLite가 거절합니다(고유 제약)</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>임대 기간</translation>
    </message>
    <message>
        <source>For how long a reserved key keeps others away, on the lab clock; 0: for ever</source>
        <translation>예약한 키가 다른 시도를 막는 시간(실험 시계 기준). 0이면 끝없이 막습니다</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>열기…</translation>
    </message>
    <message>
        <source>Take a design from a file</source>
        <translation>파일에서 설계를 가져옵니다</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Save this design as a small JSON file, to share it; retrylab attack FILE takes it too</source>
        <translation>이 설계를 나눌 수 있게 작은 JSON 파일로 저장합니다. retrylab attack FILE도 이 파일을 받습니다</translation>
    </message>
    <message>
        <source>Refuse after</source>
        <translation>거절 시점</translation>
    </message>
    <message>
        <source>How long after its first try a request is refused, on the lab clock</source>
        <translation>첫 시도에서 이 시간이 지난 요청은 거절합니다(실험 시계 기준)</translation>
    </message>
    <message>
        <source>relay marks first</source>
        <translation>전달 전에 표시</translation>
    </message>
    <message>
        <source>The relay marks a message as sent before it sends it, not after</source>
        <translation>전달 프로세스가 메시지를 보내기 전에 보냄으로 표시합니다(보낸 뒤가 아니라)</translation>
    </message>
    <message>
        <source>payloads as JSON</source>
        <translation>내용을 JSON으로 비교</translation>
    </message>
    <message>
        <source>The same JSON with its fields in another order is the same payload; without it, every letter counts</source>
        <translation>필드 순서만 다른 JSON은 같은 내용으로 봅니다. 선택하지 않으면 글자 그대로 비교합니다</translation>
    </message>
    <message>
        <source>payloads not compared</source>
        <translation>내용 비교 안 함</translation>
    </message>
    <message>
        <source>A known request number is answered with its result, whatever payload it comes with; without this, another payload is refused</source>
        <translation>아는 요청 번호가 오면 내용이 달라도 기록된 결과로 응답합니다. 끄면 내용이 다른 요청은 거절합니다</translation>
    </message>
    <message>
        <source>Delete design</source>
        <translation>설계 삭제</translation>
    </message>
    <message>
        <source>Delete this design with all its steps. Undo restores it.</source>
        <translation>이 설계를 모든 단계와 함께 삭제합니다. 삭제는 되돌릴 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignGuide</name>
    <message>
        <source>Use: %1</source>
        <translation>알맞은 설계: %1</translation>
    </message>
    <message>
        <source>Which design should I use?</source>
        <translation>어떤 설계를 써야 할까요?</translation>
    </message>
    <message>
        <source>A doubt about this answer: real processes show what comes of it</source>
        <translation>이 답이 미덥지 않다면, 실제 프로세스로 결과를 확인해 보세요</translation>
    </message>
    <message>
        <source>Take this design</source>
        <translation>이 설계 쓰기</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignShelf</name>
    <message>
        <source>My design</source>
        <translation>내 설계</translation>
    </message>
</context>
<context>
    <name>retrylab::EndingList</name>
    <message numerus="yes">
        <source>%n turns</source>
        <translation>
            <numerusform>%n차례</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 such attacks end so.</source>
        <translation>이런 공격 %2번 가운데 %1번이 이렇게 끝납니다.</translation>
    </message>
    <message>
        <source>deadlock</source>
        <translation>교착 상태</translation>
    </message>
    <message>
        <source>a client was told BUSY</source>
        <translation>BUSY를 받은 클라이언트가 있음</translation>
    </message>
    <message>
        <source>no deadlock, nobody was told BUSY</source>
        <translation>교착 상태 없음, BUSY를 받은 클라이언트 없음</translation>
    </message>
    <message>
        <source>jobs · records: %1</source>
        <translation>작업 · 완료 기록: %1</translation>
    </message>
    <message>
        <source>schedules: %1</source>
        <translation>실행 순서 %1가지</translation>
    </message>
    <message>
        <source>How many of the schedules end so. This is not a probability: nobody knows which one a scheduler takes.</source>
        <translation>실행 순서 가운데 몇 가지가 이렇게 끝났는지입니다. 확률은 아닙니다. 스케줄러가 어느 순서를 택할지는 아무도 모릅니다.</translation>
    </message>
    <message>
        <source>as it should be</source>
        <translation>바라던 결과</translation>
    </message>
    <message>
        <source>and no client was told otherwise</source>
        <translation>완료했다는 응답도 없었음</translation>
    </message>
    <message>
        <source>without any kill</source>
        <translation>강제 종료 없이도 나옴</translation>
    </message>
    <message>
        <source>first after kills: %1</source>
        <translation>%1번 종료했을 때 처음 나옴</translation>
    </message>
    <message>
        <source>a fault of the design</source>
        <translation>설계의 결함</translation>
    </message>
    <message>
        <source>never so far</source>
        <translation>지금까지 없음</translation>
    </message>
</context>
<context>
    <name>retrylab::ExperimentPanel</name>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>The steps with which the server handles a request</source>
        <translation>서버가 요청을 처리하는 단계</translation>
    </message>
    <message>
        <source>Retry by</source>
        <translation>재시도 처리</translation>
    </message>
    <message>
        <source>The design that handles the retry: the same, or another one</source>
        <translation>재시도를 처리하는 설계: 같은 설계 또는 다른 설계</translation>
    </message>
    <message>
        <source>Kill point</source>
        <translation>종료 지점</translation>
    </message>
    <message>
        <source>Where the worker that has the first try is killed</source>
        <translation>첫 시도를 처리하는 worker가 강제로 종료되는 곳</translation>
    </message>
    <message>
        <source>synchronous</source>
        <translation>synchronous</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: how much SQLite waits for the disk</source>
        <translation>PRAGMA synchronous: SQLite가 디스크를 얼마나 기다리는가</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>PRAGMA journal_mode: a rollback journal, or a write-ahead log</source>
        <translation>PRAGMA journal_mode: 롤백 저널 또는 WAL</translation>
    </message>
    <message>
        <source>scope</source>
        <translation>호출한 쪽(scope)</translation>
    </message>
    <message>
        <source>Who asks: with the request number it makes the key</source>
        <translation>호출한 쪽을 나타내는 이름입니다. 요청 번호와 짝을 이루어 키가 됩니다</translation>
    </message>
    <message>
        <source>rid</source>
        <translation>요청 번호(rid)</translation>
    </message>
    <message>
        <source>The request number (idempotency key): the same for every retry</source>
        <translation>요청 번호(idempotency key). 재시도할 때마다 같습니다</translation>
    </message>
    <message>
        <source>payload</source>
        <translation>요청 내용(payload)</translation>
    </message>
    <message>
        <source>What is asked for; a known key with another payload is refused</source>
        <translation>요청 내용. 같은 번호에 다른 내용이 오면 거절합니다</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>Tries</source>
        <translation>시도 횟수</translation>
    </message>
    <message>
        <source>How often a client sends its request in all</source>
        <translation>클라이언트가 요청을 모두 몇 번까지 보내는가</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>How long a client waits for the reply, on the lab clock</source>
        <translation>클라이언트가 응답을 기다리는 시간(실험 시계)</translation>
    </message>
    <message>
        <source>Back-off</source>
        <translation>재시도 간격</translation>
    </message>
    <message>
        <source>Pause before the next try; doubles each time</source>
        <translation>다음 시도 전에 쉬는 시간. 매번 두 배가 됩니다</translation>
    </message>
    <message>
        <source>Lock wait</source>
        <translation>잠금 대기</translation>
    </message>
    <message>
        <source>How long a worker waits for another&apos;s lock before BUSY</source>
        <translation>BUSY가 되기 전에 다른 쪽의 잠금을 기다리는 시간</translation>
    </message>
    <message>
        <source>Empty the tables first</source>
        <translation>먼저 표를 비움</translation>
    </message>
    <message>
        <source>Each run begins with empty tables; without it, the rows that are there stay</source>
        <translation>실행할 때마다 빈 표에서 시작합니다. 끄면 있던 행이 그대로 남습니다</translation>
    </message>
    <message>
        <source>the same design</source>
        <translation>같은 설계</translation>
    </message>
    <message>
        <source>More</source>
        <translation>더 보기</translation>
    </message>
    <message>
        <source>More (in use)</source>
        <translation>더 보기(사용 중)</translation>
    </message>
    <message>
        <source>How many send requests; unless they share one, each further client has a scope of its own</source>
        <translation>요청을 보내는 클라이언트의 수. 모두 같은 요청을 보내는 경우가 아니면 클라이언트마다 scope가 다릅니다</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>요청 수</translation>
    </message>
    <message>
        <source>How many requests each client sends, one after the other</source>
        <translation>클라이언트마다 차례로 보내는 요청의 수</translation>
    </message>
    <message>
        <source>First late by</source>
        <translation>첫 시도 지연</translation>
    </message>
    <message>
        <source>How long each client&apos;s very first try is on its way, on the lab clock; if longer than the timeout, it arrives after a retry was sent</source>
        <translation>각 클라이언트의 맨 처음 시도가 서버에 닿기까지 걸리는 시간(실험 시계 기준). 타임아웃보다 길면 재시도를 보낸 뒤에 도착합니다</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>간격 흩뜨리기</translation>
    </message>
    <message>
        <source>Up to this much of each back-off is left out, by chance, so that the clients do not all come back at once</source>
        <translation>재시도 간격을 최대 이 비율까지 무작위로 줄여, 클라이언트가 한꺼번에 다시 몰리지 않게 합니다</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source>Chooses the jitter: with the same seed the pauses are the same again</source>
        <translation>흩뜨리는 정도를 정합니다. 시드가 같으면 간격도 다시 같습니다</translation>
    </message>
    <message>
        <source>All send the same request</source>
        <translation>모두 같은 요청 보내기</translation>
    </message>
    <message>
        <source>The same scope and request number for every client, as if one had sent it over several ways at once</source>
        <translation>모든 클라이언트가 scope와 요청 번호를 똑같이 씁니다. 요청 하나를 여러 길로 동시에 보낸 것과 같습니다</translation>
    </message>
    <message>
        <source>“%1” is no period: write 90s, 15m, 1h or 7d, up to a hundred years.</source>
        <translation>‘%1’: 기간이 아닙니다. 90s, 15m, 1h, 7d처럼, 백 년까지 적을 수 있습니다.</translation>
    </message>
    <message>
        <source>Keep records</source>
        <translation>완료 기록 보관</translation>
    </message>
    <message>
        <source>How long completion records are kept, on the lab&apos;s clock: 90s, 15m, 1h or 7d; empty: for ever</source>
        <translation>실험 시계로 완료 기록을 보관하는 기간: 90s, 15m, 1h, 7d처럼 적습니다. 비워 두면 계속 보관합니다</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>재시도 시각</translation>
    </message>
    <message>
        <source>How long after the first try the second one comes, on the lab&apos;s clock: 3h; empty: after the back-off</source>
        <translation>첫 시도 뒤 이만큼 지나 두 번째 시도가 옵니다(실험 시계). 3h처럼 적고, 비워 두면 재시도 간격을 따릅니다</translation>
    </message>
    <message>
        <source>for ever</source>
        <translation>계속</translation>
    </message>
    <message>
        <source>the back-off</source>
        <translation>간격에 따름</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>외부 서비스</translation>
    </message>
    <message>
        <source>What becomes of the service outside when it gets its first call</source>
        <translation>외부 서비스가 첫 요청을 받았을 때 어떻게 되는지</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>응답함</translation>
    </message>
    <message>
        <source>is down</source>
        <translation>멈춰 있음</translation>
    </message>
    <message>
        <source>dies, nothing done</source>
        <translation>처리 전에 죽음</translation>
    </message>
    <message>
        <source>dies before it answers</source>
        <translation>응답 전에 죽음</translation>
    </message>
    <message>
        <source>Relays</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>How many relays empty the outbox at the same time, as when two copies of the server each have one</source>
        <translation>아웃박스를 동시에 비우는 전달 프로세스의 수. 서버를 두 벌 띄워 저마다 하나씩 둔 경우와 같습니다</translation>
    </message>
    <message>
        <source>Sends again</source>
        <translation>재시도 방식</translation>
    </message>
    <message>
        <source>How a client writes a request that it sends again</source>
        <translation>클라이언트가 요청을 다시 보낼 때 어떻게 적는지</translation>
    </message>
    <message>
        <source>the same</source>
        <translation>그대로</translation>
    </message>
    <message>
        <source>with a new number</source>
        <translation>새 번호로</translation>
    </message>
    <message>
        <source>number in capitals</source>
        <translation>번호를 대문자로</translation>
    </message>
    <message>
        <source>JSON fields reordered</source>
        <translation>JSON 필드 순서를 바꿔서</translation>
    </message>
    <message>
        <source>How a client asks again, several requests for each, a late first try, and chance in the pauses</source>
        <translation>클라이언트가 다시 요청하는 방식, 클라이언트마다 보낼 요청 수, 늦게 도착하는 첫 시도, 무작위 대기 시간</translation>
    </message>
</context>
<context>
    <name>retrylab::ExportDialog</name>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>저장됨: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::FateLegend</name>
    <message>
        <source>Signs</source>
        <translation>기호</translation>
    </message>
</context>
<context>
    <name>retrylab::FieldForm</name>
    <message>
        <source>Receiver knows numbers</source>
        <translation>받는 쪽이 번호를 알아봄</translation>
    </message>
    <message>
        <source>The mail service keeps the numbers of messages, and sends none twice</source>
        <translation>메일 서비스가 메시지 번호를 기억해 두 번 보내지 않습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::FigureDialog</name>
    <message>
        <source>Without process ids and times</source>
        <translation>프로세스 번호와 시간 빼기</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>그림</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>미리 보기</translation>
    </message>
    <message>
        <source> mm</source>
        <translation> mm</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>밝게</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>어둡게</translation>
    </message>
    <message>
        <source>For print: greys</source>
        <translation>인쇄용 회색조</translation>
    </message>
    <message>
        <source>%1× (%2 dpi)</source>
        <translation>%1× (%2 dpi)</translation>
    </message>
    <message>
        <source>They differ from run to run; without them, the same experiment gives the same picture.</source>
        <translation>실행할 때마다 달라지는 값입니다. 빼면 같은 실험에서 언제나 같은 그림이 나옵니다.</translation>
    </message>
    <message>
        <source>Parts</source>
        <translation>넣을 부분</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>제목</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>Width</source>
        <translation>너비</translation>
    </message>
    <message>
        <source>Colours</source>
        <translation>색</translation>
    </message>
    <message>
        <source>PNG and clipboard</source>
        <translation>PNG와 클립보드 해상도</translation>
    </message>
    <message>
        <source>Pictures (*.png *.pdf *.svg)</source>
        <translation>그림 (*.png *.pdf *.svg)</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>복사했습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::FileOpStrip</name>
    <message>
        <source>Inside the steps</source>
        <translation>단계 안에서 하는 일</translation>
    </message>
    <message>
        <source>The file operations that SQLite performs in each step, as recorded; each is a kill point, and Step stops at each</source>
        <translation>SQLite가 각 단계에서 하는 파일 연산을 기록한 것입니다. 하나하나가 종료 지점이며, ‘한 단계’는 연산마다 멈춥니다</translation>
    </message>
    <message>
        <source>File operations</source>
        <translation>파일 연산</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 직전</translation>
    </message>
    <message>
        <source>✕ kill before %1</source>
        <translation>× %1 직전에 종료</translation>
    </message>
    <message>
        <source>■ write   ◆ sync   ◇ sync of the folder   ⊕ create   ⊖ delete or cut</source>
        <translation>■ 쓰기   ◆ 동기화   ◇ 디렉터리 동기화   ⊕ 생성   ⊖ 삭제 또는 줄이기</translation>
    </message>
</context>
<context>
    <name>retrylab::FileOpTrack</name>
    <message>
        <source>database</source>
        <translation>데이터베이스</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>%1, and %2 more writes</source>
        <translation>%1, 그리고 쓰기 %2번 더</translation>
    </message>
    <message>
        <source>The worker dies before this. Click to let it live here.</source>
        <translation>worker가 이 직전에 종료됩니다. 누르면 여기서 종료하지 않습니다.</translation>
    </message>
    <message>
        <source>Click to kill the worker before this</source>
        <translation>누르면 worker를 이 직전에 종료합니다</translation>
    </message>
    <message>
        <source>Run once with this design and these levels: what SQLite does to the files is recorded here.</source>
        <translation>이 설계와 단계로 한 번 실행하면, SQLite가 파일에 하는 일이 여기에 기록됩니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::FilesPanel</name>
    <message>
        <source>on disk</source>
        <translation>디스크의 파일</translation>
    </message>
    <message>
        <source>as the kill left them, not opened yet</source>
        <translation>강제 종료 직후 그대로, 열기 전</translation>
    </message>
    <message>
        <source>at this moment</source>
        <translation>이 순간</translation>
    </message>
    <message>
        <source>Sizes as the file system tells them: the lab file is not opened for this</source>
        <translation>파일 시스템이 알려 주는 크기입니다. 이를 위해 실험 파일을 열지 않습니다</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1: 없음</translation>
    </message>
    <message>
        <source>%1: %2 bytes</source>
        <translation>%1: %2바이트</translation>
    </message>
    <message>
        <source>just after the kill</source>
        <translation>종료 직후</translation>
    </message>
    <message>
        <source>after the retry</source>
        <translation>재시도 뒤</translation>
    </message>
    <message>
        <source>jobs · records</source>
        <translation>작업 · 완료 기록</translation>
    </message>
    <message>
        <source>The files on disk and their sizes at this moment. A journal that a killed worker left tells SQLite what to roll back.</source>
        <translation>이 순간 디스크에 있는 파일과 그 크기입니다. 종료된 worker가 남긴 저널을 보고 SQLite는 무엇을 되돌릴지 압니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::HeadlineBar</name>
    <message>
        <source>One more hand for this answer</source>
        <translation>이 답에 손 든 사람을 한 명 더 셉니다</translation>
    </message>
    <message>
        <source>Say so, and see what happens</source>
        <translation>이렇게 예측하고 결과를 봅니다</translation>
    </message>
    <message>
        <source>See what happens</source>
        <translation>결과 보기</translation>
    </message>
    <message>
        <source>Just go on</source>
        <translation>그냥 계속 보기</translation>
    </message>
    <message>
        <source>Watch the kill again</source>
        <translation>죽는 순간 다시 보기</translation>
    </message>
    <message>
        <source>Every panel goes back to the moment of the death</source>
        <translation>모든 패널이 죽는 순간으로 돌아갑니다</translation>
    </message>
    <message>
        <source>Count hands</source>
        <translation>손 든 수 세기</translation>
    </message>
    <message>
        <source>Each click on a number is a hand that went up for it</source>
        <translation>답을 누를 때마다 손 든 사람을 한 명씩 셉니다</translation>
    </message>
    <message>
        <source>Show me, 3 minutes</source>
        <translation>3분 만에 보기</translation>
    </message>
    <message>
        <source>The one idea, done by yourself in this window</source>
        <translation>핵심 하나를 이 창에서 직접 해 봅니다</translation>
    </message>
    <message>
        <source>Try a race</source>
        <translation>경쟁 시험하기</translation>
    </message>
    <message>
        <source>Two clients send the same request at the same time</source>
        <translation>두 클라이언트가 같은 요청을 동시에 보냅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::HelpMenu</name>
    <message>
        <source>Keys</source>
        <translation>단축키</translation>
    </message>
    <message>
        <source>The keys at a glance</source>
        <translation>단축키를 한눈에 봅니다</translation>
    </message>
    <message>
        <source>About Retry Lab</source>
        <translation>Retry Lab 정보</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>도움말(&amp;H)</translation>
    </message>
    <message>
        <source>The words</source>
        <translation>용어</translation>
    </message>
    <message>
        <source>What the words on screen mean</source>
        <translation>화면에 나오는 용어의 뜻</translation>
    </message>
    <message>
        <source>The power-cut model</source>
        <translation>전원 차단 모델</translation>
    </message>
    <message>
        <source>What the simulated power cut takes for possible, and its sources</source>
        <translation>모의 전원 차단이 무엇을 가능하다고 보는지와 그 출처</translation>
    </message>
    <message>
        <source>How the lab works</source>
        <translation>실험이 돌아가는 방식</translation>
    </message>
    <message>
        <source>What is real here, and what is not</source>
        <translation>무엇이 실제이고 무엇이 아닌지 설명합니다</translation>
    </message>
    <message>
        <source>What is this?</source>
        <translation>이것은 무엇인가요?</translation>
    </message>
    <message>
        <source>Then click on what you want to know about</source>
        <translation>누른 다음 궁금한 것을 클릭하세요</translation>
    </message>
    <message>
        <source>Retry Lab %1
When is it safe to retry?

Real worker processes, killed with %4; a real SQLite file (SQLite %2); Qt %3.

Free under the MIT licence: use it, change it and pass it on.</source>
        <translation>Retry Lab %1
언제 다시 요청해도 안전할까요?

실제 worker 프로세스를 강제 종료합니다(%4). 실제 SQLite 파일(SQLite %2), Qt %3.

MIT 라이선스로 배포하므로 자유롭게 쓰고, 고치고, 나누어 줄 수 있습니다.</translation>
    </message>
    <message>
        <source>Which design should I use?</source>
        <translation>어떤 설계를 써야 할까요?</translation>
    </message>
    <message>
        <source>Three questions lead to one, and each answer can be doubted</source>
        <translation>세 가지 질문으로 설계를 고릅니다. 답마다 반론을 실행해 볼 수 있습니다</translation>
    </message>
    <message>
        <source>Show me, 3 minutes</source>
        <translation>3분 만에 보기</translation>
    </message>
    <message>
        <source>The one idea, done by yourself in this window</source>
        <translation>핵심 하나를 이 창에서 직접 해 봅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::HelpWindow</name>
    <message>
        <source>Help</source>
        <translation>도움말</translation>
    </message>
    <message>
        <source>The power-cut model</source>
        <translation>전원 차단 모델</translation>
    </message>
    <message>
        <source>Words</source>
        <translation>용어</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>단축키</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>화면</translation>
    </message>
    <message>
        <source>Tab goes from one field to the next. The arrow keys move the kill point on the rail, go one event back or on in the timeline, and move from cell to cell in a table; Enter opens what the cell shows.</source>
        <translation>Tab 키는 다음 칸으로 갑니다. 화살표 키는 단계 그림에서 종료 지점을 옮기고, 시간 그림에서 이벤트 하나씩 앞뒤로 가고, 표에서 칸을 옮깁니다. Enter 키는 그 칸의 내용을 엽니다.</translation>
    </message>
    <message>
        <source>Escape closes this window.</source>
        <translation>Esc 키는 이 창을 닫습니다.</translation>
    </message>
    <message>
        <source>request</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>What a client sends, and sends again when no answer came: scope, request id and payload.</source>
        <translation>클라이언트가 보내고, 응답이 오지 않으면 다시 보내는 것. scope, 요청 번호, 요청 내용으로 이루어집니다.</translation>
    </message>
    <message>
        <source>scope</source>
        <translation>호출한 쪽(scope)</translation>
    </message>
    <message>
        <source>Who asks. Request ids of different scopes have nothing to do with each other.</source>
        <translation>요청을 보낸 쪽을 나타내는 이름. scope가 다르면 요청 번호가 같아도 서로 다른 요청입니다.</translation>
    </message>
    <message>
        <source>request id (rid)</source>
        <translation>요청 번호(rid)</translation>
    </message>
    <message>
        <source>The number that a client gives to a request and keeps when it retries. Scope and request id together are the idempotency key: the same key means the same request.</source>
        <translation>클라이언트가 요청에 붙이고, 재시도할 때도 그대로 쓰는 번호. scope와 요청 번호의 짝이 멱등 키(idempotency key)이며, 키가 같으면 같은 요청입니다.</translation>
    </message>
    <message>
        <source>payload</source>
        <translation>요청 내용(payload)</translation>
    </message>
    <message>
        <source>What is to be done. It is stored with the request id, to notice when the id is used for something else.</source>
        <translation>무엇을 할지. 요청 번호와 함께 저장해 두고, 같은 번호에 다른 내용이 오는지 확인하는 데 씁니다.</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>The same request once more, because the client does not know whether the first one was handled.</source>
        <translation>첫 요청이 처리되었는지 클라이언트가 알 수 없어서 같은 요청을 다시 보내는 것.</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>worker</translation>
    </message>
    <message>
        <source>lab file</source>
        <translation>실험 파일</translation>
    </message>
    <message>
        <source>The SQLite database that the workers write to, with the tables jobs and requests.</source>
        <translation>worker가 쓰는 SQLite 데이터베이스. jobs 표와 requests 표가 있습니다.</translation>
    </message>
    <message>
        <source>effect, job</source>
        <translation>효과, 작업</translation>
    </message>
    <message>
        <source>What the request is about: a row in the table jobs.</source>
        <translation>요청이 바라는 일: jobs 표의 행 하나.</translation>
    </message>
    <message>
        <source>completion record</source>
        <translation>완료 기록</translation>
    </message>
    <message>
        <source>The note that a request was handled, and with which result: a row in the table requests.</source>
        <translation>요청을 처리했고 결과가 무엇이었는지 적어 둔 것: requests 표의 행 하나.</translation>
    </message>
    <message>
        <source>design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>The list of steps by which a worker handles a request. Which steps share one COMMIT decides whether a retry is safe.</source>
        <translation>worker가 요청을 처리하는 단계의 목록. 어느 단계들이 한 COMMIT에 묶이는지가 재시도의 안전을 정합니다.</translation>
    </message>
    <message>
        <source>kill point</source>
        <translation>종료 지점</translation>
    </message>
    <message>
        <source>The place between two steps at which the worker is killed.</source>
        <translation>worker가 종료되는, 두 단계 사이의 자리.</translation>
    </message>
    <message>
        <source>Ends a transaction: all its changes become valid together. What was not committed is rolled back.</source>
        <translation>트랜잭션을 끝냅니다. 그 안의 모든 변경이 함께 확정됩니다. 커밋하지 않은 것은 되돌려집니다.</translation>
    </message>
    <message>
        <source>Reply: the request was handled before; this is the stored result, and nothing was done.</source>
        <translation>응답: 전에 처리한 요청입니다. 저장된 결과를 돌려주고 아무것도 하지 않았습니다.</translation>
    </message>
    <message>
        <source>Reply: the request id was used for another payload before. Refused, and nothing was done.</source>
        <translation>응답: 같은 요청 번호에 다른 내용이 왔습니다. 거절했고 아무것도 하지 않았습니다.</translation>
    </message>
    <message>
        <source>Neither job nor record, and no client was told otherwise. A retry is needed, and safe.</source>
        <translation>작업도 완료 기록도 없고, 완료했다는 응답을 받은 클라이언트도 없습니다. 재시도가 필요하고 안전합니다.</translation>
    </message>
    <message>
        <source>One job with its record. A retry is safe.</source>
        <translation>작업 하나와 그 완료 기록. 재시도는 안전합니다.</translation>
    </message>
    <message>
        <source>SQLite cannot read the database, or its integrity check fails.</source>
        <translation>SQLite가 데이터베이스를 읽지 못하거나 무결성 검사에 실패합니다.</translation>
    </message>
    <message>
        <source>retention period</source>
        <translation>보관 기간</translation>
    </message>
    <message>
        <source>How long completion records are kept. A retry that comes later finds none: it is taken for a new request, or refused.</source>
        <translation>완료 기록을 보관하는 기간. 그 뒤에 온 재시도는 완료 기록을 찾지 못해 새 요청으로 처리되거나 거절됩니다.</translation>
    </message>
    <message>
        <source>retry window</source>
        <translation>재시도 허용 기간</translation>
    </message>
    <message>
        <source>outbox</source>
        <translation>아웃박스(outbox)</translation>
    </message>
    <message>
        <source>A table of messages to be sent, written in the same transaction as the job. A relay reads it and sends them.</source>
        <translation>보낼 메시지를 작업과 같은 트랜잭션에서 적어 두는 표. 전달 프로세스가 읽어서 보냅니다.</translation>
    </message>
    <message>
        <source>reconciliation</source>
        <translation>대사(reconciliation)</translation>
    </message>
    <message>
        <source>Comparing one&apos;s own records with those of an outside service, to find what only one of the two knows.</source>
        <translation>우리 기록과 외부 서비스의 기록을 맞춰 보고, 한쪽에만 있는 것을 찾는 일.</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>The machine stops, not just a process. Here it is simulated under a stated model.</source>
        <translation>프로세스 하나가 아니라 컴퓨터가 멈추는 것. 여기서는 밝혀 둔 모델에 따라 모의 실험합니다.</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>동기화(sync)</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>The file from which SQLite undoes a transaction that did not finish. Modes DELETE, TRUNCATE and PERSIST differ in how a commit ends it.</source>
        <translation>끝나지 않은 트랜잭션을 SQLite가 되돌릴 때 쓰는 파일. DELETE, TRUNCATE, PERSIST는 커밋이 저널을 끝내는 방식이 다릅니다.</translation>
    </message>
    <message>
        <source>hot journal</source>
        <translation>핫 저널(hot journal)</translation>
    </message>
    <message>
        <source>Write-ahead log: the journal mode in which changes are appended to a file of their own, and the database stays as it was until a checkpoint.</source>
        <translation>미리 쓰기 로그(write-ahead log). 변경을 별도의 파일에 덧붙이고, 체크포인트 전까지 데이터베이스는 그대로 두는 저널 모드.</translation>
    </message>
    <message>
        <source>checkpoint</source>
        <translation>체크포인트</translation>
    </message>
    <message>
        <source>Copies the changes from the WAL into the database.</source>
        <translation>WAL에 있는 변경을 데이터베이스로 옮겨 적습니다.</translation>
    </message>
    <message>
        <source>The setting for how often SQLite syncs: OFF, NORMAL, FULL or EXTRA. It matters when the machine stops, not when a process dies.</source>
        <translation>SQLite가 얼마나 자주 동기화하는지 정하는 설정: OFF, NORMAL, FULL, EXTRA. 프로세스가 죽을 때가 아니라 컴퓨터가 멈출 때 차이가 납니다.</translation>
    </message>
    <message>
        <source>torn write</source>
        <translation>찢어진 쓰기(torn write)</translation>
    </message>
    <message>
        <source>A write of which only some sectors reached the disk.</source>
        <translation>일부 섹터만 디스크에 쓰인 쓰기.</translation>
    </message>
    <message>
        <source>Reply: another handling stored a record with this key meanwhile. Ask again: the look-up will find it.</source>
        <translation>응답: 그사이 다른 시도가 같은 키의 완료 기록을 저장했습니다. 다시 요청하면 그 완료 기록을 찾습니다.</translation>
    </message>
    <message>
        <source>Reply: a step failed, and what was not committed was rolled back. The client may try again.</source>
        <translation>응답: 단계 하나가 실패했고, 커밋하지 않은 내용은 되돌려졌습니다. 클라이언트는 다시 시도해도 됩니다.</translation>
    </message>
    <message>
        <source>Reply: another handling has reserved the key and not finished. Nothing was done; the client is to come back later.</source>
        <translation>응답: 다른 시도가 키를 예약하고 아직 끝내지 않았습니다. 아무것도 하지 않았으며, 클라이언트는 나중에 다시 요청해야 합니다.</translation>
    </message>
    <message>
        <source>A job without its finished record, or a record without its job. The next retry may go wrong.</source>
        <translation>작업은 있는데 완성된 완료 기록이 없거나, 완료 기록은 있는데 작업이 없는 것. 다음 재시도가 잘못될 수 있습니다.</translation>
    </message>
    <message>
        <source>A client was told that the job is done or under way; it does not exist, and no retry will do it.</source>
        <translation>클라이언트는 처리했거나 처리 중이라는 응답을 받았지만 그 작업은 없고, 재시도해도 생기지 않습니다.</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>처리 중</translation>
    </message>
    <message>
        <source>A completion record without a result: its key is reserved by a handling that has not finished. If that handling dies, the key is wedged, unless it has a lease.</source>
        <translation>결과가 없는 완료 기록. 아직 끝나지 않은 시도가 그 키를 예약한 상태입니다. 그 시도를 처리하던 worker가 죽으면, 임대 기간이 없는 한 키는 ‘처리 중’에 묶입니다.</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>임대 기간</translation>
    </message>
    <message>
        <source>For how long a reserved key keeps others away. Once it has run out, a retry takes the key over, and the handling that lost it cannot finish any more.</source>
        <translation>예약한 키가 다른 시도를 막아 두는 시간. 이 기간이 끝나면 재시도가 키를 넘겨받고, 키를 빼앗긴 쪽은 마무리할 수 없습니다.</translation>
    </message>
    <message>
        <source>Alt+1, Alt+2 and so on let that worker do its next step, where several of them wait in a paused run.</source>
        <translation>일시 정지한 실행에서 여러 worker가 기다릴 때 Alt+1, Alt+2 등을 누르면 그 번호의 worker가 다음 단계를 진행합니다.</translation>
    </message>
    <message>
        <source>schedule</source>
        <translation>실행 순서</translation>
    </message>
    <message>
        <source>Who goes when: the order in which workers take their steps, die, and clients stop waiting. Where workers have the same request, a design must be right in every one.</source>
        <translation>누가 언제 진행하는지, 곧 worker가 단계를 진행하고 강제 종료되고 클라이언트가 기다리기를 그만두는 순서입니다. 여러 worker가 같은 요청을 동시에 처리할 때 설계는 모든 실행 순서에서 옳아야 합니다.</translation>
    </message>
    <message>
        <source>lock</source>
        <translation>잠금</translation>
    </message>
    <message>
        <source>What keeps connections of one database out of each other&apos;s way. There is one write lock: who wants it while another has it waits.</source>
        <translation>한 데이터베이스에 연결한 프로세스들이 서로를 방해하지 않게 하는 장치입니다. 쓰기 잠금은 하나뿐이어서, 다른 쪽이 잡고 있는 동안에는 기다려야 합니다.</translation>
    </message>
    <message>
        <source>deadlock</source>
        <translation>교착 상태</translation>
    </message>
    <message>
        <source>Reply: the lock was not to be had, or not in time. Nothing was done, and the client may try again.</source>
        <translation>응답: 잠금을 잡을 수 없었거나 제때 잡지 못했습니다. 한 일이 없으므로 클라이언트는 다시 시도해도 됩니다.</translation>
    </message>
    <message>
        <source>Each worker waits for a lock that another holds, so that none can go on until one stops waiting. Where SQLite sees one coming, it says BUSY at once.</source>
        <translation>worker마다 다른 worker가 잡은 잠금을 기다려서, 하나가 기다리기를 그만둘 때까지 아무도 나아가지 못하는 상태입니다. SQLite가 미리 알아챌 수 있으면 바로 BUSY를 돌려줍니다.</translation>
    </message>
    <message>
        <source>How the lab works</source>
        <translation>실험이 돌아가는 방식</translation>
    </message>
    <message>
        <source>Alt and the underlined letter open a menu.</source>
        <translation>Alt와 밑줄 친 글자를 누르면 메뉴가 열립니다.</translation>
    </message>
    <message>
        <source>A worker is a process of its own with its own connection to the lab file, a real SQLite database. It announces each step and then does it. At the kill point it gets SIGKILL, which no process can catch: whatever it had not committed is lost with it.</source>
        <translation>worker는 독립된 프로세스이며, 실제 SQLite 데이터베이스인 실험 파일에 저마다의 연결로 접근합니다. 각 단계를 먼저 알린 다음 실행합니다. 종료 지점에 이르면 어떤 프로세스도 막을 수 없는 SIGKILL을 받으므로, 커밋하지 않은 내용은 프로세스와 함께 사라집니다.</translation>
    </message>
    <message>
        <source>The clients are played by the lab. They know only what a client knows: that a reply came, or that none came in time. Then they send the same request again.</source>
        <translation>클라이언트 역할은 Retry Lab이 맡습니다. 클라이언트는 응답이 왔는지, 아니면 제때 오지 않았는지만 압니다. 응답이 오지 않으면 같은 요청을 다시 보냅니다.</translation>
    </message>
    <message>
        <source>Timeouts and pauses are on the lab clock. It counts the time that things really take; when everybody only waits, it jumps to the next time at which something happens. So you need not wait, however slowly you watch.</source>
        <translation>타임아웃과 재시도 간격은 실험 시계를 따릅니다. 실험 시계는 일이 실제로 걸린 시간만 세고, 모두가 기다리기만 할 때는 다음 일이 일어날 시각으로 건너뜁니다. 그래서 아무리 천천히 살펴보더라도 그만큼 기다릴 필요가 없습니다.</translation>
    </message>
    <message>
        <source>What the panels show was read from the lab file or reported by the processes. You can look for yourself: any program that reads SQLite can open the lab file, also during a run.</source>
        <translation>화면에 보이는 내용은 실험 파일에서 읽었거나 프로세스가 알린 것입니다. 직접 확인할 수도 있습니다. SQLite를 읽는 프로그램이라면 실행 중에도 실험 파일을 열 수 있습니다.</translation>
    </message>
    <message>
        <source>To learn what something in the window is, press Shift+F1 and click on it.</source>
        <translation>창에 있는 것이 무엇인지 알고 싶으면 Shift+F1을 누른 다음 그것을 클릭하세요.</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>How long a client waits for the reply. Afterwards it knows no more than before: the request may have been handled or not.</source>
        <translation>클라이언트가 응답을 기다리는 시간. 시간이 지나도 알게 되는 것은 없습니다. 요청은 처리되었을 수도, 처리되지 않았을 수도 있습니다.</translation>
    </message>
    <message>
        <source>back-off, jitter</source>
        <translation>재시도 간격, 간격 흩뜨리기(jitter)</translation>
    </message>
    <message>
        <source>The pause before a retry, twice as long each time; and what is left out of it by chance, so that not all clients come back at once.</source>
        <translation>재시도하기 전에 쉬는 시간으로, 재시도할 때마다 두 배가 됩니다. 간격 흩뜨리기는 모든 클라이언트가 한꺼번에 돌아오지 않도록 그 시간을 무작위로 줄이는 것입니다.</translation>
    </message>
    <message>
        <source>lab clock</source>
        <translation>실험 시계</translation>
    </message>
    <message>
        <source>The clock of a run. It jumps over the times in which everybody only waits.</source>
        <translation>실행의 시계. 모두가 기다리기만 하는 시간은 건너뜁니다.</translation>
    </message>
    <message>
        <source>Reply: the request was first sent so long ago that its record may be gone. Refused, and nothing was done.</source>
        <translation>응답: 요청을 처음 보낸 지 너무 오래되어 완료 기록이 이미 지워졌을 수 있습니다. 거절했고 아무 일도 하지 않았습니다.</translation>
    </message>
    <message>
        <source>relay</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>The process that sends the messages of the outbox and marks them as sent. If it dies in between, a message is sent again.</source>
        <translation>아웃박스의 메시지를 보내고 보냈다고 표시하는 프로세스. 그 사이에 종료되면 같은 메시지를 다시 보냅니다.</translation>
    </message>
    <message>
        <source>Where you build a design (“Change steps” on the page “Break a design”), the arrow keys choose a step, Ctrl and an arrow key move it, and Delete removes it; Tab leads to the steps to add, and Space adds one.</source>
        <translation>설계를 만드는 곳(‘설계 허점 찾기’ 화면의 ‘단계 바꾸기’)에서는 화살표 키로 단계를 고르고, Ctrl과 화살표 키로 옮기고, Delete 키로 지웁니다. Tab 키로 쓸 수 있는 단계에 가서 스페이스 바로 넣습니다.</translation>
    </message>
    <message>
        <source>Copying a database</source>
        <translation>데이터베이스 복사</translation>
    </message>
    <message>
        <source>A database that is in use, or whose last program died, can be more than one file: beside lab.sqlite lies lab.sqlite-journal or lab.sqlite-wal. They belong together. A copy of lab.sqlite alone opens without a complaint, and can be wrong.</source>
        <translation>쓰고 있는 데이터베이스나 쓰던 프로그램이 죽은 데이터베이스는 파일이 여러 개일 수 있습니다. lab.sqlite 옆에 lab.sqlite-journal이나 lab.sqlite-wal이 있으면 함께 있어야 온전합니다. lab.sqlite만 복사하면 아무 오류 없이 열리지만 내용이 틀릴 수 있습니다.</translation>
    </message>
    <message>
        <source>Without its journal: after a crash, lab.sqlite can hold some pages of a transaction that was never committed. Only the journal tells SQLite to undo them. The copy can show a job without its record, or be damaged.</source>
        <translation>저널이 빠지면: 프로그램이 갑자기 죽은 뒤의 lab.sqlite에는 커밋하지 않은 트랜잭션의 페이지가 일부 들어 있을 수 있습니다. SQLite는 저널이 있어야 그것을 되돌립니다. 저널 없이 복사한 파일에는 완료 기록 없는 작업이 보이거나, 파일이 손상되어 있을 수 있습니다.</translation>
    </message>
    <message>
        <source>Without its WAL: commits stand in the WAL until a checkpoint carries them over. The copy lacks them, also those that a client was told of.</source>
        <translation>WAL이 빠지면: 커밋한 내용은 체크포인트가 옮겨 적을 때까지 WAL에 있습니다. 복사한 파일에는 그 내용이 없습니다. 클라이언트에 완료했다고 응답한 것도 빠집니다.</translation>
    </message>
    <message>
        <source>So let SQLite make the copy, also while others write: sqlite3 lab.sqlite &quot;.backup copy.sqlite&quot;. Or end every program that uses the database, and copy all of these files together.</source>
        <translation>그러니 복사는 SQLite에 맡기세요. 다른 프로그램이 쓰는 중에도 됩니다: sqlite3 lab.sqlite &quot;.backup copy.sqlite&quot;. 아니면 데이터베이스를 쓰는 프로그램을 모두 끝낸 뒤 이 파일들을 함께 복사하세요.</translation>
    </message>
    <message>
        <source>Reply: the job was done now.</source>
        <translation>응답: 작업을 방금 했습니다.</translation>
    </message>
    <message>
        <source>More than one job, mail or charge for one request.</source>
        <translation>요청 하나에 작업, 메일 또는 결제가 둘 이상 생긴 것.</translation>
    </message>
    <message>
        <source>How long clients may retry. The retention period must be longer: a retry that comes when it ends finds no record any more.</source>
        <translation>클라이언트가 재시도해도 되는 기간. 보관 기간은 이보다 길어야 합니다. 보관 기간이 끝나는 순간에 온 재시도는 이미 완료 기록을 찾지 못합니다.</translation>
    </message>
    <message>
        <source>Asks the disk to make what was written to a file safe (fdatasync; for a folder, fsync), and waits for it.</source>
        <translation>파일에 쓴 내용이 저장 장치에 안전하게 남도록 요청하고 끝날 때까지 기다리는 것(파일은 fdatasync, 디렉터리는 fsync).</translation>
    </message>
    <message>
        <source>A journal that was left by a transaction cut short, with a valid header. Whoever reads the database next rolls the transaction back with it. One whose header is zeros is not hot: SQLite leaves it alone.</source>
        <translation>도중에 끊긴 트랜잭션이 남긴, 헤더가 유효한 저널. 다음에 데이터베이스를 읽는 쪽이 이 저널로 트랜잭션을 되돌립니다. 헤더가 0으로 채워진 저널은 핫 저널이 아니어서 SQLite가 쓰지 않습니다.</translation>
    </message>
    <message>
        <source>The process that handles requests. Here it is a real one, killed with %1.</source>
        <translation>요청을 처리하는 프로세스. 여기서는 실제 프로세스를 강제 종료합니다(%1).</translation>
    </message>
    <message>
        <source>A run can be kept as a file and seen again. Choose two in the list of kept runs and press “Side by side”: they stand on one clock, up to the moment that the slider shows, and a line marks where they part.</source>
        <translation>실행을 파일로 저장해 두고 다시 볼 수 있습니다. 저장한 실행 목록에서 두 개를 골라 ‘나란히 보기’를 누르면, 둘을 한 시계에 맞춰 슬라이더가 가리키는 순간까지 보여 주고, 갈라지는 곳을 선으로 표시합니다.</translation>
    </message>
    <message>
        <source>That network delivers each message at once, unless you take it into your hand: a request that is lost or held back is not given to a worker, a reply not to its client, and a doubled one is given twice. For that, go to a moment at which it is on its way.</source>
        <translation>이 네트워크는 메시지를 곧바로 전달합니다. 메시지가 가는 중인 시점으로 이동하면 직접 손댈 수 있습니다. 사라지거나 붙잡힌 요청은 worker에 전달되지 않고, 그런 응답은 클라이언트에 전달되지 않으며, 둘로 늘린 메시지는 두 번 전달됩니다.</translation>
    </message>
    <message>
        <source>Simulated is only what a lab cannot do for real: the power cut, by a model that has a page of its own; the services for mail and payments and a cache, which send nothing and charge nobody; and the network between clients and workers.</source>
        <translation>모의로 하는 것은 실험실에서 실제로 할 수 없는 일뿐입니다. 전원 차단은 따로 설명해 둔 모델을 따르고, 메일과 결제 서비스와 캐시는 실제로 메일을 보내거나 결제하지 않으며, 클라이언트와 worker 사이의 네트워크도 모의입니다.</translation>
    </message>
    <message>
        <source>cache</source>
        <translation>캐시</translation>
    </message>
    <message>
        <source>Another store than the database, where a server can keep request numbers. No ROLLBACK reaches it, and what it has is gone when it is restarted.</source>
        <translation>데이터베이스와 별개인 저장소로, 서버가 요청 번호를 보관할 수 있습니다. ROLLBACK으로 되돌릴 수 없고, 다시 시작하면 내용이 사라집니다.</translation>
    </message>
    <message>
        <source>inbox</source>
        <translation>인박스</translation>
    </message>
    <message>
        <source>What people who work with queues call the table of completion records: the number of each message that was handled.</source>
        <translation>메시지 큐를 쓰는 곳에서 완료 기록 테이블을 부르는 이름입니다. 처리한 메시지의 번호를 적어 둡니다.</translation>
    </message>
    <message>
        <source>recovery point</source>
        <translation>복구 지점</translation>
    </message>
    <message>
        <source>A state of the record that tells how far a request has come, so that a retry goes on from there.</source>
        <translation>요청을 어디까지 처리했는지 알려 주는 기록의 상태입니다. 재시도는 거기서부터 이어서 합니다.</translation>
    </message>
    <message>
        <source>How an HTTP API gives these answers, by the IETF draft “The Idempotency-Key HTTP Header Field”: %1 for another payload, %2 while the first is at work, 400 without a number; and %3 for NEW and REPLAY.</source>
        <translation>HTTP API라면 이렇게 응답합니다. IETF 초안 “The Idempotency-Key HTTP Header Field”에 따르면 내용이 다르면 %1, 첫 요청을 처리하는 중이면 %2, 번호가 없으면 400입니다. NEW와 REPLAY는 %3입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::InterleavingView</name>
    <message>
        <source>The schedule, step by step</source>
        <translation>실행 순서, 한 단계씩</translation>
    </message>
    <message>
        <source>still waits for the lock</source>
        <translation>아직 잠금을 기다림</translation>
    </message>
    <message>
        <source>killed before it</source>
        <translation>직전에 종료</translation>
    </message>
    <message>
        <source>client %1 stops waiting</source>
        <translation>클라이언트 %1: 기다리기를 그만둠</translation>
    </message>
    <message>
        <source>client %1 sends again</source>
        <translation>클라이언트 %1: 다시 보냄</translation>
    </message>
    <message>
        <source>gives the lock up</source>
        <translation>잠금을 포기</translation>
    </message>
    <message>
        <source>waits for the lock</source>
        <translation>잠금을 기다림</translation>
    </message>
    <message>
        <source>failed, rolled back</source>
        <translation>실패, 되돌림</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>found</source>
        <translation>기록 있음</translation>
    </message>
    <message>
        <source>no record</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>job %1</source>
        <translation>작업 %1</translation>
    </message>
    <message>
        <source>worker %1</source>
        <translation>worker %1</translation>
    </message>
    <message>
        <source>the request of client %1 arrives</source>
        <translation>클라이언트 %1의 요청이 도착</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>relay</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>killed inside it, before file operation %1</source>
        <translation>단계 안에서, 파일 연산 %1 직전에 강제 종료</translation>
    </message>
    <message>
        <source>begun, up to file operation %1</source>
        <translation>시작함, 파일 연산 %1 직전까지</translation>
    </message>
    <message>
        <source>done, but the service died before it answered</source>
        <translation>처리했지만 응답하기 전에 외부 서비스가 죽음</translation>
    </message>
    <message>
        <source>the service died before it did it</source>
        <translation>처리하기 전에 외부 서비스가 죽음</translation>
    </message>
    <message>
        <source>worker %1, client %2</source>
        <translation>worker %1, 클라이언트 %2</translation>
    </message>
    <message>
        <source>the reply to client %1 arrives</source>
        <translation>클라이언트 %1에 보낸 응답이 도착</translation>
    </message>
    <message>
        <source>the reply to client %1 is lost</source>
        <translation>클라이언트 %1에 보낸 응답이 사라짐</translation>
    </message>
    <message>
        <source>the request of client %1 is lost</source>
        <translation>클라이언트 %1의 요청이 사라짐</translation>
    </message>
    <message>
        <source>the reply to client %1 is doubled</source>
        <translation>클라이언트 %1에 보낸 응답이 둘로 늘어남</translation>
    </message>
    <message>
        <source>the request of client %1 is doubled</source>
        <translation>클라이언트 %1의 요청이 둘로 늘어남</translation>
    </message>
</context>
<context>
    <name>retrylab::LabFiles</name>
    <message>
        <source>New lab file…</source>
        <translation>새 실험 파일…</translation>
    </message>
    <message>
        <source>Make an empty lab file where you like</source>
        <translation>원하는 곳에 빈 실험 파일을 만듭니다</translation>
    </message>
    <message>
        <source>Open lab file…</source>
        <translation>실험 파일 열기…</translation>
    </message>
    <message>
        <source>Work on another lab file</source>
        <translation>다른 실험 파일로 작업합니다</translation>
    </message>
    <message>
        <source>Lab files (*.sqlite)</source>
        <translation>실험 파일 (*.sqlite)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>New lab file</source>
        <translation>새 실험 파일</translation>
    </message>
    <message>
        <source>Open lab file</source>
        <translation>실험 파일 열기</translation>
    </message>
    <message>
        <source>Clear this list</source>
        <translation>이 목록 비우기</translation>
    </message>
    <message>
        <source>Forget these files; they themselves stay</source>
        <translation>목록에서만 지웁니다. 파일은 그대로 남습니다</translation>
    </message>
    <message>
        <source>Recent lab files</source>
        <translation>최근 실험 파일</translation>
    </message>
    <message>
        <source>Make the folder?</source>
        <translation>폴더를 만들까요?</translation>
    </message>
    <message>
        <source>The folder %1 is not there.</source>
        <translation>폴더가 없습니다: %1</translation>
    </message>
    <message>
        <source>Its disk may not be connected, or its name may be misspelt.</source>
        <translation>디스크가 연결되지 않았거나 이름이 잘못되었을 수 있습니다.</translation>
    </message>
    <message>
        <source>Make the folder</source>
        <translation>폴더 만들기</translation>
    </message>
    <message>
        <source>Open the usual lab file</source>
        <translation>기본 실험 파일 열기</translation>
    </message>
</context>
<context>
    <name>retrylab::LabView</name>
    <message>
        <source>What happened</source>
        <translation>일어난 일</translation>
    </message>
    <message>
        <source>Recording: killed %1</source>
        <translation>다시 보는 실행: %1에 종료</translation>
    </message>
    <message>
        <source>Outcomes at each kill point</source>
        <translation>종료 지점별 결과</translation>
    </message>
    <message>
        <source>How will it end?</source>
        <translation>어떻게 끝날까요?</translation>
    </message>
    <message>
        <source>Click the “?” beside this kill point, and predict. Then it is explained here.</source>
        <translation>이 종료 지점 옆의 ‘?’를 눌러 결과를 예측해 보세요. 그러면 여기에 설명이 나옵니다.</translation>
    </message>
    <message>
        <source>What happened with: %1</source>
        <translation>일어난 일: %1</translation>
    </message>
    <message>
        <source>Every case was run</source>
        <translation>모든 경우를 실행했습니다</translation>
    </message>
    <message>
        <source>Click a sign between two steps to see that run here, and why it ended so.</source>
        <translation>단계 사이의 표시를 누르면 그 실행과, 왜 그렇게 끝났는지를 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Click the “?” beside this kill point, and predict.</source>
        <translation>이 종료 지점 옆의 ‘?’를 눌러 결과를 예측해 보세요.</translation>
    </message>
    <message>
        <source>The settings have changed. Run it again.</source>
        <translation>설정이 바뀌었습니다. 다시 실행해 보세요.</translation>
    </message>
    <message>
        <source>Last run: %1</source>
        <translation>지난 실행: %1</translation>
    </message>
    <message>
        <source>You are looking at the past.</source>
        <translation>지난 순간을 보고 있습니다.</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>표</translation>
    </message>
    <message>
        <source>The outcomes at every kill point as a table, and the chapter’s three cases</source>
        <translation>종료 지점별 결과와 교재의 세 가지 경우를 표로 봅니다</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>자세히</translation>
    </message>
    <message>
        <source>The files on disk, and what SQLite does to them within each step</source>
        <translation>디스크에 있는 파일과, 단계마다 SQLite가 파일에 하는 일을 봅니다</translation>
    </message>
    <message>
        <source>It is paused: Step does one thing after the other, Resume lets it go on.</source>
        <translation>잠시 멈춰 있습니다. ‘한 단계’로 하나씩 보거나 ‘계속’을 누르세요.</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>코드</translation>
    </message>
    <message>
        <source>The design as the code of a server: which line happens now, and where it died</source>
        <translation>설계를 서버의 코드로 보여 줍니다. 지금 실행되는 줄과 서버가 죽은 줄이 표시됩니다</translation>
    </message>
    <message>
        <source>Page Down goes on.</source>
        <translation>Page Down을 누르면 이어집니다.</translation>
    </message>
    <message>
        <source>No run was made yet that could stand beside this one: choose two.</source>
        <translation>나란히 볼 다른 실행이 아직 없습니다. 목록에서 두 개를 고르세요.</translation>
    </message>
    <message>
        <source>Which design should I use?</source>
        <translation>어떤 설계를 써야 할까요?</translation>
    </message>
</context>
<context>
    <name>retrylab::LectureFile</name>
    <message>
        <source>The lecture is empty, so it was not saved.</source>
        <translation>강의가 비어 있어 저장하지 않았습니다.</translation>
    </message>
    <message>
        <source>The lecture was not saved: %1 has changed since you opened it. Use “Save as…” to replace that file or choose another name.</source>
        <translation>강의를 저장하지 않았습니다. %1 파일이 연 뒤에 변경되었습니다. “새로 저장…”에서 덮어쓰거나 다른 이름을 고르세요.</translation>
    </message>
    <message>
        <source>Save lecture</source>
        <translation>강의 저장</translation>
    </message>
    <message>
        <source>The lecture has unsaved changes.</source>
        <translation>강의에 저장하지 않은 변경 사항이 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonPage</name>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>Run it and compare</source>
        <translation>실행하고 비교하기</translation>
    </message>
    <message>
        <source>Run it again</source>
        <translation>다시 실행</translation>
    </message>
    <message>
        <source>Running for real: %1 of %2</source>
        <translation>실제로 실행하는 중: %1/%2</translation>
    </message>
    <message>
        <source>On this machine the result differs from what the text below says: %1 is not %2.</source>
        <translation>이 컴퓨터에서는 아래 글과 다른 결과가 나왔습니다. 아래 글의 값: %1 = %2.</translation>
    </message>
    <message>
        <source>Run the lesson&apos;s experiment with real processes, and compare</source>
        <translation>수업의 실험을 실제 프로세스로 실행하고 예측과 비교합니다</translation>
    </message>
    <message>
        <source>Start this lesson over</source>
        <translation>이 수업 처음부터</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Go on to the next lesson</source>
        <translation>다음 수업으로 갑니다</translation>
    </message>
    <message>
        <source>Predict first. Questions without an answer: %1</source>
        <translation>먼저 예측해 보세요. 답하지 않은 문제: %1개</translation>
    </message>
    <message>
        <source>Predict first: what you leave open counts as not known.</source>
        <translation>먼저 예측해 보세요. 비워 둔 문제는 모르는 것으로 칩니다.</translation>
    </message>
    <message>
        <source>What the lesson is about, its questions, and after the run what came of it.</source>
        <translation>수업 내용과 문제, 그리고 실행한 뒤에는 그 결과가 나옵니다.</translation>
    </message>
    <message>
        <source>Answer again, for practice: the first answers stay what counts, also in what you hand in</source>
        <translation>연습 삼아 다시 풉니다. 점수와 제출용 문서에는 첫 답이 그대로 남습니다</translation>
    </message>
    <message>
        <source>Attack it</source>
        <translation>공격하기</translation>
    </message>
    <message>
        <source>Run it undisturbed</source>
        <translation>방해 없이 실행하기</translation>
    </message>
    <message>
        <source>Repair it first: drag a step to another place, or choose it with the arrow keys and move it with Ctrl and an arrow.</source>
        <translation>먼저 고쳐 보세요. 단계를 끌어서 옮기거나, 화살표 키로 고른 뒤 Ctrl과 화살표 키로 옮깁니다.</translation>
    </message>
    <message>
        <source>Run without answering?</source>
        <translation>답하지 않고 실행할까요?</translation>
    </message>
    <message>
        <source>Unanswered questions: %1</source>
        <translation>답하지 않은 문제: %1개</translation>
    </message>
    <message>
        <source>Only your first answers count towards your score. If you run the lesson now, these questions are marked wrong, even if you start over.</source>
        <translation>점수에는 첫 답만 반영됩니다. 지금 실행하면 이 문제들은 오답으로 기록되며, 처음부터 다시 풀어도 바뀌지 않습니다.</translation>
    </message>
    <message>
        <source>Run anyway</source>
        <translation>그래도 실행</translation>
    </message>
    <message>
        <source>Answer first</source>
        <translation>먼저 답하기</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonStage</name>
    <message>
        <source>What the lesson runs</source>
        <translation>수업에서 실행하는 것</translation>
    </message>
    <message>
        <source>Set this experiment up on the lab&apos;s page, to run it step by step</source>
        <translation>‘프로세스 종료’ 화면에 이 실험을 준비해 한 단계씩 실행합니다</translation>
    </message>
    <message>
        <source>What happens is shown here once you have run it.</source>
        <translation>실행하면 일어난 일을 여기에 보여 줍니다.</translation>
    </message>
    <message>
        <source>A power cut is worked out for many possible disks; there is no single course of events.</source>
        <translation>전원 차단은 남을 수 있는 여러 디스크 상태를 따져 보는 것이라, 순서대로 보여 줄 이벤트가 없습니다.</translation>
    </message>
    <message>
        <source>The experiments of this lesson: the chosen one is shown below.</source>
        <translation>이 수업의 실험입니다. 고른 실험을 아래에 보여 줍니다.</translation>
    </message>
    <message>
        <source>mails sent: %1</source>
        <translation>보낸 메일: %1</translation>
    </message>
    <message>
        <source>waiting in the outbox: %1</source>
        <translation>아웃박스에서 기다리는 메시지: %1</translation>
    </message>
    <message>
        <source>charges: %1</source>
        <translation>결제: %1</translation>
    </message>
    <message>
        <source>Open in “Kill a process”</source>
        <translation>‘프로세스 종료’ 화면에서 열기</translation>
    </message>
    <message>
        <source>numbers in the cache: %1</source>
        <translation>캐시에 있는 번호: %1개</translation>
    </message>
    <message>
        <source>Wider</source>
        <translation>넓게 보기</translation>
    </message>
    <message>
        <source>The run takes the room of the list of lessons; another click brings the list back</source>
        <translation>수업 목록 자리까지 넓혀 실행을 보여 줍니다. 다시 누르면 목록이 돌아옵니다</translation>
    </message>
    <message>
        <source>Show the list</source>
        <translation>목록 보기</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonsMenu</name>
    <message>
        <source>Forget all answers</source>
        <translation>모든 답 지우기</translation>
    </message>
    <message>
        <source>Forget the answers to all lessons and exercises? The score starts at nothing again.</source>
        <translation>모든 수업과 연습 문제의 답을 지울까요? 점수는 처음부터 다시 셉니다.</translation>
    </message>
    <message>
        <source>A folder with lessons</source>
        <translation>수업이 들어 있는 폴더</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>수업(&amp;L)</translation>
    </message>
    <message>
        <source>Open lessons of your own…</source>
        <translation>직접 만든 수업 열기…</translation>
    </message>
    <message>
        <source>A folder with a folder for each lesson: lesson.json, en.md, ko.md</source>
        <translation>수업마다 폴더가 하나씩 들어 있는 폴더: lesson.json, en.md, ko.md</translation>
    </message>
    <message>
        <source>Close them</source>
        <translation>직접 만든 수업 닫기</translation>
    </message>
    <message>
        <source>Show only the lessons that come with Retry Lab</source>
        <translation>Retry Lab에 들어 있는 수업만 보여 줍니다</translation>
    </message>
    <message>
        <source>Hide outcomes until predicted</source>
        <translation>예측하기 전에는 결과 숨기기</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>제출용 문서 저장…</translation>
    </message>
    <message>
        <source>Forget all answers…</source>
        <translation>모든 답 지우기…</translation>
    </message>
    <message>
        <source>Start all lessons over</source>
        <translation>모든 수업을 처음부터 시작합니다</translation>
    </message>
    <message>
        <source>A folder for the new lesson</source>
        <translation>새 수업을 넣을 폴더</translation>
    </message>
    <message>
        <source>New lesson from the template…</source>
        <translation>본보기로 새 수업 만들기…</translation>
    </message>
    <message>
        <source>Make a folder with a small lesson to be changed, and a guide</source>
        <translation>고쳐 쓸 작은 수업과 안내문이 든 폴더를 만듭니다</translation>
    </message>
    <message>
        <source>Matrix and explanation stay covered, and a lesson does not run, before everything was predicted</source>
        <translation>예측하기 전에는 결과표와 설명을 가려 두고 수업의 실험도 실행하지 않습니다</translation>
    </message>
    <message>
        <source>Write a page with your predictions, what really happened and the score, as PDF, HTML or Markdown</source>
        <translation>내 예측, 실제 결과, 점수를 담은 문서를 PDF, HTML, Markdown으로 저장합니다</translation>
    </message>
    <message>
        <source>A folder with what a class has handed in</source>
        <translation>학급이 제출한 파일이 있는 폴더</translation>
    </message>
    <message>
        <source>A class&apos;s answers…</source>
        <translation>학급의 답…</translation>
    </message>
    <message>
        <source>Who predicted what, and the commonest mistakes, from a folder of handed-in pages; or drop the folder here</source>
        <translation>제출한 파일이 있는 폴더에서 누가 어떻게 예측했는지, 어떤 오답이 가장 흔한지 보여 줍니다. 폴더를 창에 끌어다 놓아도 됩니다</translation>
    </message>
    <message>
        <source>Choose a zip file of hand-ins</source>
        <translation>제출물 zip 파일 선택</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>zip 파일 (*.zip);;모든 파일 (*)</translation>
    </message>
    <message>
        <source>Class results from a zip file…</source>
        <translation>zip 파일에서 학급의 답 보기…</translation>
    </message>
    <message>
        <source>Read the hand-ins downloaded from a learning platform, without extracting them</source>
        <translation>학습 플랫폼에서 내려받은 제출물을 압축을 풀지 않고 읽습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonsView</name>
    <message>
        <source>%1: exercises</source>
        <translation>%1: 연습 문제</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>수업</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>연습 문제</translation>
    </message>
    <message>
        <source>right at the first answer</source>
        <translation>첫 답으로 맞힌 문제</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>제출용 문서 저장</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>HTML (*.html)</source>
        <translation>HTML (*.html)</translation>
    </message>
    <message>
        <source>Your name, if you like</source>
        <translation>이름(적지 않아도 됩니다)</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>제출용 문서 저장…</translation>
    </message>
    <message>
        <source>The lessons, and how many of your first answers were right.</source>
        <translation>수업 목록과, 첫 답이 맞은 개수입니다.</translation>
    </message>
    <message>
        <source>Stands on the page that you hand in</source>
        <translation>제출용 문서에 적힙니다</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>Write a page with your predictions, what really happened and the score, as PDF, HTML or Markdown</source>
        <translation>내 예측, 실제 결과, 점수를 담은 문서를 PDF, HTML, Markdown으로 저장합니다</translation>
    </message>
    <message>
        <source>right, after the solution was seen</source>
        <translation>풀이를 본 뒤에 맞힌 문제</translation>
    </message>
    <message>
        <source>%1: break it</source>
        <translation>%1: 무너뜨리기</translation>
    </message>
    <message>
        <source>%1: mend it</source>
        <translation>%1: 고치기</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>무너뜨리기</translation>
    </message>
    <message>
        <source>Mend it</source>
        <translation>고치기</translation>
    </message>
</context>
<context>
    <name>retrylab::LevelsModel</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>syncs: %1</source>
        <translation>동기화 %1번</translation>
    </message>
    <message>
        <source>syncs: %1, folder: %2</source>
        <translation>동기화 %1번, 디렉터리 %2번</translation>
    </message>
    <message>
        <source>across a checkpoint: %1</source>
        <translation>체크포인트 포함: %1</translation>
    </message>
    <message>
        <source>measuring…</source>
        <translation>측정 중…</translation>
    </message>
    <message>
        <source>not measured yet</source>
        <translation>아직 측정하지 않음</translation>
    </message>
    <message>
        <source>Syncs per commit: %1 of files, %2 of the folder</source>
        <translation>커밋당 동기화: 파일 %1번, 디렉터리 %2번</translation>
    </message>
    <message>
        <source>A power cut: %1</source>
        <translation>전원 차단: %1</translation>
    </message>
    <message>
        <source>A power cut, %1</source>
        <translation>전원 차단, %1</translation>
    </message>
    <message>
        <source>Half a transaction is possible</source>
        <translation>트랜잭션의 일부만 남을 수 있음</translation>
    </message>
    <message>
        <source>A corrupt database is possible</source>
        <translation>데이터베이스가 손상될 수 있음</translation>
    </message>
    <message>
        <source>Disk states tried: %1, all that the model allows</source>
        <translation>시험한 디스크 상태: %1개, 모델이 허용하는 전부</translation>
    </message>
    <message>
        <source>Disk states tried: %1, a sample of what the model allows</source>
        <translation>시험한 디스크 상태: %1개, 모델이 허용하는 것의 표본</translation>
    </message>
    <message>
        <source>COMMIT: %1, the median of %2; half of them took %3 to %4</source>
        <translation>COMMIT: %1(%2번 잰 중앙값, 그중 절반은 %3~%4)</translation>
    </message>
</context>
<context>
    <name>retrylab::LevelsView</name>
    <message>
        <source>Choose a cell to see which states of the disk are behind it.</source>
        <translation>칸을 고르면 그 뒤에 어떤 디스크 상태들이 있는지 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>The longest bar is %1.</source>
        <translation>가장 긴 막대는 %1입니다.</translation>
    </message>
    <message>
        <source>Fastest with nothing lost: %1.</source>
        <translation>잃는 것이 없는 설정 가운데 가장 빠른 것: %1.</translation>
    </message>
    <message>
        <source>Commits will be timed on the disk that holds %1.</source>
        <translation>커밋 시간은 %1 폴더가 있는 디스크에서 잽니다.</translation>
    </message>
    <message>
        <source>Power cuts: at any moment of two transactions. %1</source>
        <translation>전원 차단: 트랜잭션 두 개의 모든 순간. %1</translation>
    </message>
    <message>
        <source>What each setting costs and what it risks: the time of a commit, the syncs that it waits for, and the worst that a power cut can do.</source>
        <translation>설정마다 드는 비용과 위험: 커밋에 걸리는 시간, 기다리는 동기화 횟수, 전원이 끊길 때 생길 수 있는 최악의 결과.</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>측정</translation>
    </message>
    <message>
        <source>Time real commits on this machine, and try simulated power cuts</source>
        <translation>이 컴퓨터에서 실제 커밋의 시간을 재고, 전원 차단을 모의 실험합니다</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Leave the rest; what is measured stays</source>
        <translation>나머지는 측정하지 않습니다. 이미 측정한 것은 남습니다</translation>
    </message>
    <message>
        <source>%v of %m</source>
        <translation>%v / %m</translation>
    </message>
    <message>
        <source>Cells measured</source>
        <translation>측정한 칸 수</translation>
    </message>
    <message>
        <source>What each journal mode and synchronous level costs and risks</source>
        <translation>저널 모드와 synchronous 단계마다 드는 비용과 위험</translation>
    </message>
    <message>
        <source>The model</source>
        <translation>모델</translation>
    </message>
    <message>
        <source>What is simulated, and what is not</source>
        <translation>무엇을 모의 실험하고 무엇을 하지 않는지</translation>
    </message>
    <message>
        <source>Fastest with nothing lost, and too close to tell apart: %1.</source>
        <translation>아무것도 잃지 않으면서 가장 빠르고, 시간 차이를 가릴 수 없는 설정: %1.</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>돌아가기</translation>
    </message>
    <message>
        <source>Back to one setting, and what a power cut can leave there</source>
        <translation>설정 하나를 골라 전원을 끊어 보는 화면으로 돌아갑니다</translation>
    </message>
    <message>
        <source>Above, what a commit costs on this machine; below, the worst that a power cut can do. Enter shows which states of the disk are behind the cell.</source>
        <translation>위는 이 컴퓨터에서 커밋 한 번에 드는 시간이고, 아래는 전원 차단이 일으킬 수 있는 가장 나쁜 결과입니다. Enter를 누르면 그 칸 뒤에 어떤 디스크 상태들이 있는지 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Times: the median of %1 commits, on the disk that holds %2, measured at %3. Half of the commits lie within the thin line: where two such lines overlap, the difference may be chance.</source>
        <translation>시간: %2 폴더가 있는 디스크에서 %3에 커밋을 %1번씩 잰 중앙값입니다. 가는 선은 측정값의 절반이 들어가는 범위입니다. 두 설정의 선이 겹치면 우연한 차이일 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::MainWindow</name>
    <message>
        <source>Quit</source>
        <translation>끝내기</translation>
    </message>
    <message>
        <source>End Retry Lab and every worker</source>
        <translation>Retry Lab과 모든 worker를 끝냅니다</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>파일(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>보기(&amp;V)</translation>
    </message>
    <message>
        <source>Tools</source>
        <translation>도구</translation>
    </message>
    <message>
        <source>Retry Lab</source>
        <translation>Retry Lab</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>쓸 수 없습니다: %1</translation>
    </message>
    <message>
        <source>Kill a process</source>
        <translation>프로세스 종료</translation>
    </message>
    <message>
        <source>Kill a worker at any step and let the clients retry</source>
        <translation>아무 단계에서나 worker를 종료하고 클라이언트가 재시도하게 합니다</translation>
    </message>
    <message>
        <source>Cut the power</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>What can be on disk when the machine stops, simulated under a stated model</source>
        <translation>컴퓨터가 멈추면 디스크에 무엇이 남을 수 있는지, 밝혀 둔 모델에 따라 모의 실험합니다</translation>
    </message>
    <message>
        <source>no lab file is open</source>
        <translation>열린 실험 파일 없음</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>수업</translation>
    </message>
    <message>
        <source>Read, predict, run for real, and compare; with exercises</source>
        <translation>읽고, 예측하고, 실제로 실행해 비교합니다. 연습 문제도 있습니다</translation>
    </message>
    <message>
        <source>workers: %1 at work, %2 idle</source>
        <translation>worker: 작업 중 %1, 대기 중 %2</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>보관 기간</translation>
    </message>
    <message>
        <source>How long records are kept, against how long clients may retry</source>
        <translation>완료 기록의 보관 기간과 클라이언트의 재시도 허용 기간</translation>
    </message>
    <message>
        <source>There is nothing on this page yet that a figure could show.</source>
        <translation>이 화면에는 아직 그림으로 만들 내용이 없습니다.</translation>
    </message>
    <message>
        <source>Figure for lecture notes…</source>
        <translation>강의 자료용 그림…</translation>
    </message>
    <message>
        <source>What is on the page as PNG, PDF or SVG</source>
        <translation>지금 화면의 내용을 PNG, PDF, SVG로 만듭니다</translation>
    </message>
    <message>
        <source>Tables as text…</source>
        <translation>표를 텍스트로…</translation>
    </message>
    <message>
        <source>End the presentation</source>
        <translation>발표 끝내기</translation>
    </message>
    <message>
        <source>Presentation</source>
        <translation>발표 화면</translation>
    </message>
    <message>
        <source>For an audience: large type, strong contrast, few controls, slow motion</source>
        <translation>청중에게 보여 줄 때: 큰 글자, 강한 대비, 꼭 필요한 단추, 느린 속도</translation>
    </message>
    <message>
        <source>Back to the everyday window</source>
        <translation>평소의 창으로 돌아갑니다</translation>
    </message>
    <message>
        <source>What is on the page as CSV, Markdown, LaTeX or JSON</source>
        <translation>이 화면의 내용을 CSV, Markdown, LaTeX, JSON으로</translation>
    </message>
    <message>
        <source>There is no table on this page yet.</source>
        <translation>이 화면에는 아직 표가 없습니다.</translation>
    </message>
    <message>
        <source>%1 holds rows, which the experiment would delete. Name a new file, or none.</source>
        <translation>%1에 행이 들어 있는데, 실험을 하면 지워집니다. 새 파일을 지정하거나 파일 없이 시작하세요.</translation>
    </message>
    <message>
        <source>The lab file is now what the power cut left. Reset leads back to your own file and experiment.</source>
        <translation>지금 실험 파일은 전원 차단이 남긴 상태입니다. 초기화를 누르면 원래 파일과 실험으로 돌아갑니다.</translation>
    </message>
    <message>
        <source>Break a design</source>
        <translation>설계 허점 찾기</translation>
    </message>
    <message>
        <source>Does a design hold? Have it attacked by kills, orders of workers and chance; or build one</source>
        <translation>설계에 허점이 있는지 강제 종료, 실행 순서, 무작위 종료로 시험합니다. 설계를 직접 만들 수도 있습니다</translation>
    </message>
    <message>
        <source>Another window of Retry Lab has this lab file open, too: what one does is seen in both. To try something alone, make a new lab file.</source>
        <translation>다른 Retry Lab 창에서도 이 실험 파일을 열어 놓았습니다. 한쪽에서 한 일이 양쪽에 모두 보입니다. 따로 실험하려면 새 실험 파일을 만드세요.</translation>
    </message>
    <message>
        <source>Ask at a death</source>
        <translation>죽는 순간에 질문하기</translation>
    </message>
    <message>
        <source>The run stops there, and you say how it will end</source>
        <translation>그 순간 실행을 멈추고, 어떻게 끝날지 예측하게 합니다</translation>
    </message>
    <message>
        <source>Default settings</source>
        <translation>기본 설정으로</translation>
    </message>
    <message>
        <source>Every setting of the experiment as at the first start</source>
        <translation>실험의 모든 설정을 처음 시작했을 때로 되돌립니다</translation>
    </message>
    <message>
        <source>Saved, ready to be handed in: %1</source>
        <translation>제출할 문서를 저장했습니다: %1</translation>
    </message>
    <message>
        <source>Settings not saved</source>
        <translation>설정이 저장되지 않음</translation>
    </message>
    <message>
        <source>Quit without saving</source>
        <translation>저장하지 않고 끝내기</translation>
    </message>
</context>
<context>
    <name>retrylab::MatrixPanel</name>
    <message>
        <source>Click: choose this kill point. Double-click: see the run behind the row.</source>
        <translation>누르면 이 종료 지점을 고릅니다. 두 번 누르면 그 실행을 봅니다.</translation>
    </message>
    <message>
        <source>Not run yet</source>
        <translation>아직 실행하지 않음</translation>
    </message>
    <message>
        <source>jobs %1, records %2: %3</source>
        <translation>작업 %1, 완료 기록 %2: %3</translation>
    </message>
    <message>
        <source>This design</source>
        <translation>이 설계</translation>
    </message>
    <message>
        <source>Every kill point of the design</source>
        <translation>이 설계의 모든 종료 지점</translation>
    </message>
    <message>
        <source>Killed before COMMIT, after COMMIT, and with the effect alone committed</source>
        <translation>COMMIT 전, COMMIT 뒤, 효과만 커밋한 뒤에 종료</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>종료 지점</translation>
    </message>
    <message>
        <source>just after
the kill</source>
        <translation>종료
직후</translation>
    </message>
    <message>
        <source>after
the retry</source>
        <translation>재시도
뒤</translation>
    </message>
    <message>
        <source>Where the worker dies</source>
        <translation>worker가 죽는 곳</translation>
    </message>
    <message>
        <source>jobs · records, before anyone retried</source>
        <translation>재시도하기 전의 작업 · 완료 기록</translation>
    </message>
    <message>
        <source>jobs · records, when the client has tried once more</source>
        <translation>클라이언트가 다시 시도한 뒤의 작업 · 완료 기록</translation>
    </message>
    <message>
        <source>Outcomes: jobs and records at each kill point</source>
        <translation>결과: 종료 지점마다의 작업과 완료 기록</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>Run all cases</source>
        <translation>모든 경우 실행</translation>
    </message>
    <message>
        <source>Leave the rest</source>
        <translation>나머지는 그만둡니다</translation>
    </message>
    <message>
        <source>Run every row for real, on files of their own</source>
        <translation>모든 행을 각자의 파일에서 실제로 실행합니다</translation>
    </message>
    <message>
        <source>Which cases</source>
        <translation>어느 경우</translation>
    </message>
    <message>
        <source>predicted: %1</source>
        <translation>예측: %1</translation>
    </message>
    <message>
        <source>After the retry it will be:</source>
        <translation>재시도한 뒤의 결과 예측:</translation>
    </message>
    <message>
        <source>Click, and predict how it ends; then it is shown</source>
        <translation>눌러서 결과를 예측하면 보여 줍니다</translation>
    </message>
    <message>
        <source>What is left when the worker dies at each of these points, and what it is after the retry. Enter shows how a row came about.</source>
        <translation>worker가 각 종료 지점에서 종료되었을 때 남은 것과 재시도한 뒤의 결과입니다. Enter를 누르면 그 행의 결과가 나온 과정을 보여 줍니다.</translation>
    </message>
    <message>
        <source>Click a “?” and predict.</source>
        <translation>‘?’를 눌러 예측해 보세요.</translation>
    </message>
    <message>
        <source>Predicted right: %1 of %2</source>
        <translation>맞힌 예측: %2개 가운데 %1개</translation>
    </message>
    <message>
        <source>mails: %1</source>
        <translation>메일 %1통</translation>
    </message>
    <message>
        <source>charges: %1</source>
        <translation>결제 %1건</translation>
    </message>
    <message>
        <source>The three basic cases</source>
        <translation>기본 세 가지</translation>
    </message>
</context>
<context>
    <name>retrylab::MessageBar</name>
    <message>
        <source>Close this message</source>
        <translation>이 메시지 닫기</translation>
    </message>
</context>
<context>
    <name>retrylab::OperationsView</name>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>folder</source>
        <translation>디렉터리</translation>
    </message>
    <message>
        <source>WAL</source>
        <translation>WAL</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>Transaction %1</source>
        <translation>트랜잭션 %1</translation>
    </message>
    <message>
        <source>Opening the database</source>
        <translation>데이터베이스 열기</translation>
    </message>
    <message>
        <source>Checkpoint</source>
        <translation>체크포인트</translation>
    </message>
    <message>
        <source>COMMIT %1 acknowledged</source>
        <translation>COMMIT %1 응답</translation>
    </message>
    <message>
        <source>%1 of %2 sectors</source>
        <translation>섹터 %2개 가운데 %1개</translation>
    </message>
    <message>
        <source>Operations and power cut</source>
        <translation>파일 연산과 전원 차단</translation>
    </message>
    <message>
        <source>The power is cut anywhere.</source>
        <translation>모든 순간의 전원 차단을 시험합니다.</translation>
    </message>
    <message>
        <source>The power is cut after operation %1 of %2. Acknowledged commits: %3.</source>
        <translation>파일 연산 %2개 가운데 %1개 뒤에 전원이 끊깁니다. 응답한 커밋: %3개.</translation>
    </message>
    <message>
        <source>The last operation: %1.</source>
        <translation>마지막 연산: %1.</translation>
    </message>
    <message>
        <source>Which files there are: created and deleted ones are safe once the folder is synced</source>
        <translation>파일의 생성과 삭제: 디렉터리를 동기화해야 안전합니다</translation>
    </message>
    <message>
        <source>What is written to this file is safe once the file is synced</source>
        <translation>이 파일에 쓴 것은 파일을 동기화해야 안전합니다</translation>
    </message>
    <message>
        <source>What SQLite asked of the disk for one job and its completion record</source>
        <translation>작업 하나와 그 완료 기록을 위해 SQLite가 디스크에 요청한 것</translation>
    </message>
    <message>
        <source>What SQLite asked of the disk before the first transaction</source>
        <translation>첫 트랜잭션 전에 SQLite가 디스크에 요청한 것</translation>
    </message>
    <message>
        <source>SQLite copies the pages of the WAL into the database</source>
        <translation>SQLite가 WAL의 페이지를 데이터베이스로 옮겨 적습니다</translation>
    </message>
    <message>
        <source>COMMIT has returned: from here on the client knows that its request was done</source>
        <translation>COMMIT이 끝났습니다. 여기부터 클라이언트는 요청이 처리된 것을 압니다</translation>
    </message>
    <message>
        <source>Makes safe what was written to this file before</source>
        <translation>이 파일에 그 전까지 쓴 것을 안전하게 합니다</translation>
    </message>
    <message>
        <source>Makes safe which files were created and deleted before</source>
        <translation>그 전까지의 파일 생성과 삭제를 안전하게 합니다</translation>
    </message>
    <message>
        <source>Never asked for: the power was gone</source>
        <translation>요청되지 않음: 이미 전원이 끊겼습니다</translation>
    </message>
    <message>
        <source>DB</source>
        <translation>DB</translation>
    </message>
    <message>
        <source>What SQLite asked of the disk, in its order. Click between two operations, and the power is cut there.</source>
        <translation>SQLite가 디스크에 요청한 연산을 순서대로 보여 줍니다. 두 연산 사이를 클릭하면 그 자리에서 전원이 차단됩니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::OutcomeList</name>
    <message>
        <source>%1, unnoticed by SQLite</source>
        <translation>%1(SQLite는 모름)</translation>
    </message>
    <message>
        <source>an acknowledged request is lost</source>
        <translation>완료했다고 응답한 요청이 유실됨</translation>
    </message>
    <message>
        <source>no acknowledged request is lost</source>
        <translation>완료했다고 응답한 요청은 유실되지 않음</translation>
    </message>
    <message>
        <source>What can be left</source>
        <translation>남을 수 있는 것</translation>
    </message>
    <message>
        <source>jobs %1, records %2</source>
        <translation>작업 %1, 완료 기록 %2</translation>
    </message>
    <message>
        <source>SQLite cannot read it</source>
        <translation>SQLite가 읽지 못함</translation>
    </message>
    <message>
        <source>disk states: %1</source>
        <translation>디스크 상태 %1개</translation>
    </message>
    <message>
        <source>How many of the states tried end so. This is not a probability: nobody knows which state a disk will be in.</source>
        <translation>시험한 상태 가운데 몇 개가 이렇게 끝났는지입니다. 확률은 아닙니다. 디스크가 어느 상태가 될지는 아무도 모릅니다.</translation>
    </message>
    <message>
        <source>possible</source>
        <translation>가능</translation>
    </message>
</context>
<context>
    <name>retrylab::OutcomePanel</name>
    <message>
        <source>Power cut after operation %1 of %2. Acknowledged commits: %3.</source>
        <translation>파일 연산 %2개 가운데 %1개 뒤의 전원 차단. 응답한 커밋: %3개.</translation>
    </message>
    <message>
        <source>Choose an outcome to see how it comes about.</source>
        <translation>결과를 고르면 그렇게 되는 과정을 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>저장함: %1</translation>
    </message>
    <message>
        <source>What can be left</source>
        <translation>남을 수 있는 것</translation>
    </message>
    <message>
        <source>How it comes about</source>
        <translation>이렇게 되는 과정</translation>
    </message>
    <message>
        <source>Go on from this state</source>
        <translation>이 상태에서 이어서 하기</translation>
    </message>
    <message>
        <source>Save this state…</source>
        <translation>이 상태 저장…</translation>
    </message>
    <message>
        <source>Write the database and its journal or WAL into a folder, not yet recovered</source>
        <translation>복구하기 전의 데이터베이스와 저널 또는 WAL을 폴더에 저장합니다</translation>
    </message>
    <message>
        <source>Cut the power to see what can be left.</source>
        <translation>전원을 끊으면 무엇이 남을 수 있는지 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>SQLite recovers one disk state after the other…</source>
        <translation>SQLite가 디스크 상태를 하나씩 복구하고 있습니다…</translation>
    </message>
    <message>
        <source>What SQLite makes of the disk after the restart. Every disk state that the model allows is tried.</source>
        <translation>다시 시작한 뒤 SQLite가 디스크를 복구한 결과입니다. 모델이 허용하는 모든 디스크 상태를 시험합니다.</translation>
    </message>
    <message>
        <source>What reached the disk and what did not, in the disk state that stands for the chosen outcome.</source>
        <translation>고른 결과를 대표하는 디스크 상태에서 무엇이 디스크에 쓰였고 무엇이 쓰이지 않았는지 보여 줍니다.</translation>
    </message>
    <message>
        <source>Here you can read what reached the disk then, and what did not.</source>
        <translation>무엇이 디스크에 쓰였고 무엇이 쓰이지 않았는지 여기에서 읽을 수 있습니다.</translation>
    </message>
    <message>
        <source>Opens the state in “Kill a process” as the machine finds it after the restart, and lets the client retry</source>
        <translation>다시 켠 컴퓨터가 보게 될 이 상태를 ‘프로세스 종료’ 화면에서 열고, 클라이언트가 재시도하게 합니다</translation>
    </message>
    <message>
        <source>jobs · records</source>
        <translation>작업 · 완료 기록</translation>
    </message>
</context>
<context>
    <name>retrylab::OutsidePanel</name>
    <message>
        <source>charges and records agree</source>
        <translation>결제와 완료 기록이 일치함</translation>
    </message>
    <message>
        <source>differences: %1</source>
        <translation>차이: %1</translation>
    </message>
    <message>
        <source>Reconcile</source>
        <translation>결제 기록 맞춰 보기(대사)</translation>
    </message>
    <message>
        <source>Compare the payment service&apos;s list with the records, pay back what is not recorded or was charged twice, and charge what is missing. Doing it again changes nothing.</source>
        <translation>결제 서비스의 목록과 완료 기록을 맞춰 봅니다. 완료 기록이 없거나 두 번 된 결제는 환불하고, 빠진 결제는 합니다. 다시 해도 달라지는 것이 없습니다.</translation>
    </message>
    <message>
        <source>a record is in progress: not to be compared yet</source>
        <translation>‘처리 중’인 기록이 있어 아직 맞춰 볼 수 없음</translation>
    </message>
</context>
<context>
    <name>retrylab::Pages</name>
    <message>
        <source>Pages</source>
        <translation>화면</translation>
    </message>
    <message>
        <source>Turn to another page</source>
        <translation>다른 화면으로 넘깁니다</translation>
    </message>
</context>
<context>
    <name>retrylab::PowerCutForm</name>
    <message>
        <source>Disk states tried so far: %1</source>
        <translation>지금까지 시험한 디스크 상태: %1개</translation>
    </message>
    <message>
        <source>No disk state tried yet</source>
        <translation>아직 시험한 디스크 상태가 없습니다</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>PRAGMA journal_mode: a rollback journal and how it ends, or a write-ahead log</source>
        <translation>PRAGMA journal_mode: 롤백 저널과 그것을 끝내는 방식, 또는 write-ahead log</translation>
    </message>
    <message>
        <source>synchronous</source>
        <translation>synchronous</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: how much SQLite waits for the disk</source>
        <translation>PRAGMA synchronous: SQLite가 디스크를 얼마나 기다리는가</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>트랜잭션</translation>
    </message>
    <message>
        <source>How many requests are handled one after the other, each in a transaction</source>
        <translation>차례로 처리할 요청의 수. 요청마다 트랜잭션 하나입니다</translation>
    </message>
    <message>
        <source>WAL only: the WAL is copied into the database after this transaction</source>
        <translation>WAL만: 이 트랜잭션 뒤에 WAL을 데이터베이스로 옮겨 적습니다</translation>
    </message>
    <message>
        <source>Checkpoint after</source>
        <translation>체크포인트 위치</translation>
    </message>
    <message>
        <source>Checkpoint after transaction</source>
        <translation>이 트랜잭션 뒤에 체크포인트</translation>
    </message>
    <message>
        <source>Where to cut</source>
        <translation>끊는 순간</translation>
    </message>
    <message>
        <source>at the red line</source>
        <translation>빨간 선에서</translation>
    </message>
    <message>
        <source>Only at the moment of the line among the operations: click there to move it</source>
        <translation>파일 연산 사이에 그은 선의 순간에만. 그림을 누르면 선이 옮겨 갑니다</translation>
    </message>
    <message>
        <source>anywhere</source>
        <translation>모든 순간</translation>
    </message>
    <message>
        <source>At every moment: what could be left if the power went at any time</source>
        <translation>모든 순간에: 전원이 언제든 끊길 수 있다면 무엇이 남을 수 있는지</translation>
    </message>
    <message>
        <source>Cut the power</source>
        <translation>전원 끊기</translation>
    </message>
    <message>
        <source>Try the disk states that a power cut can leave: real SQLite opens and recovers each of them</source>
        <translation>전원 차단이 남길 수 있는 디스크 상태를 시험합니다. SQLite가 각 상태를 실제로 열고 복구합니다</translation>
    </message>
    <message>
        <source>The model</source>
        <translation>모델</translation>
    </message>
    <message>
        <source>What is simulated, by which rules, and what is not</source>
        <translation>무엇을 어떤 규칙으로 모의 실험하고, 무엇을 하지 않는지</translation>
    </message>
    <message>
        <source>All %1 settings</source>
        <translation>설정 %1가지 모두 보기</translation>
    </message>
    <message>
        <source>Journal modes and synchronous levels: what each costs here, and what a power cut can take</source>
        <translation>저널 모드와 synchronous 단계: 이 컴퓨터에서 드는 비용과, 전원이 꺼지면 잃을 수 있는 것</translation>
    </message>
</context>
<context>
    <name>retrylab::PowerCutView</name>
    <message>
        <source>Folder for this state</source>
        <translation>이 상태를 저장할 폴더</translation>
    </message>
    <message>
        <source>What SQLite asked of the disk</source>
        <translation>SQLite가 디스크에 요청한 것</translation>
    </message>
    <message>
        <source>Click to move the cut</source>
        <translation>누르면 끊는 순간이 옮겨 갑니다</translation>
    </message>
    <message>
        <source>Between two operations; or with the keys Up, Down, Home and End</source>
        <translation>두 파일 연산 사이입니다. 위, 아래, Home, End 키로도 옮길 수 있습니다</translation>
    </message>
    <message>
        <source>Cut the power</source>
        <translation>전원 끊기</translation>
    </message>
    <message>
        <source>The transactions could not be recorded.</source>
        <translation>트랜잭션을 기록하지 못했습니다.</translation>
    </message>
    <message>
        <source>Recording what SQLite asks of the disk…</source>
        <translation>SQLite가 디스크에 요청하는 것을 기록하고 있습니다…</translation>
    </message>
    <message>
        <source>Of the disks that this could leave, one was chosen (%1): %2</source>
        <translation>이 전원 차단이 남길 수 있는 디스크 가운데 고른 것(%1): %2</translation>
    </message>
</context>
<context>
    <name>retrylab::ProgramWindow</name>
    <message>
        <source>Choose a program</source>
        <translation>프로그램 고르기</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Attack it</source>
        <translation>공격하기</translation>
    </message>
    <message>
        <source>Attack a program of your own</source>
        <translation>직접 만든 프로그램 공격</translation>
    </message>
    <message>
        <source>The program runs with your own rights, so attack only what you would start yourself. It is called as COMMAND FILE SCOPE RID PAYLOAD, works on FILE, a new SQLite file with the tables jobs and requests, and prints NEW n, REPLAY n or PAYLOAD_CONFLICT.</source>
        <translation>프로그램은 사용자의 권한으로 실행되므로, 직접 실행해도 괜찮은 프로그램만 공격하세요. COMMAND FILE SCOPE RID PAYLOAD로 실행되며, jobs와 requests 표가 있는 새 SQLite 파일인 FILE에서 작업하고 NEW n, REPLAY n, PAYLOAD_CONFLICT 가운데 하나를 출력해야 합니다.</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>명령</translation>
    </message>
    <message>
        <source>What you would type in a terminal to start it, without FILE and what follows</source>
        <translation>터미널에서 프로그램을 실행할 때 입력하는 명령입니다. FILE부터는 적지 않습니다</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>고르기…</translation>
    </message>
    <message>
        <source>Choose the program or its source</source>
        <translation>프로그램이나 소스 파일을 고릅니다</translation>
    </message>
    <message>
        <source>Kill it before each change of its file and ask again, and run two at the same time</source>
        <translation>파일이 바뀌기 직전마다 강제 종료하고 다시 요청하며, 동시에 둘을 실행해 봅니다</translation>
    </message>
    <message>
        <source>Where it breaks</source>
        <translation>문제가 생기는 경우</translation>
    </message>
    <message>
        <source>How it comes about</source>
        <translation>이렇게 되는 과정</translation>
    </message>
    <message>
        <source>What breaks it appears here as soon as it is found… Runs so far: %1</source>
        <translation>허점이 드러나는 대로 여기에 나타납니다… 지금까지 %1회 실행</translation>
    </message>
    <message>
        <source>New program</source>
        <translation>새 프로그램</translation>
    </message>
    <message>
        <source>%1 is right as it is. Build it first: %2</source>
        <translation>%1: 이대로 올바른 프로그램입니다. 먼저 컴파일하세요: %2</translation>
    </message>
    <message>
        <source>%1 is right as it is. Change it in an editor, and attack it.</source>
        <translation>%1: 이대로 올바른 프로그램입니다. 편집기에서 고친 뒤 공격해 보세요.</translation>
    </message>
    <message>
        <source>New program…</source>
        <translation>새 프로그램…</translation>
    </message>
    <message>
        <source>Write a right program to begin with</source>
        <translation>출발점이 될 올바른 프로그램을 파일로 만듭니다</translation>
    </message>
    <message>
        <source>Cut the power, too</source>
        <translation>전원도 끊기</translation>
    </message>
    <message>
        <source>Simulated: what the program had written, but not made safe on the disk, may be missing after the restart</source>
        <translation>모의 실험입니다. 프로그램이 썼지만 디스크에 동기화하지 않은 것은 다시 켠 뒤 없을 수 있습니다</translation>
    </message>
    <message>
        <source>for example: %1</source>
        <translation>예: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::QuestionBox</name>
    <message>
        <source>Hint</source>
        <translation>힌트</translation>
    </message>
    <message>
        <source>Another hint</source>
        <translation>힌트 더 보기</translation>
    </message>
    <message>
        <source>Show it</source>
        <translation>그 순간 보기</translation>
    </message>
    <message>
        <source>Show beside the text what the run was like at that moment</source>
        <translation>그 순간의 실행 상태를 글 옆에 보여 줍니다</translation>
    </message>
    <message>
        <source>An answer to compare yours with:</source>
        <translation>비교해 볼 모범 답안:</translation>
    </message>
    <message>
        <source>You picked no kill point, so none was tried.</source>
        <translation>종료 지점을 고르지 않아 실행해 보지 않았습니다.</translation>
    </message>
    <message>
        <source>The run did not show it.</source>
        <translation>실행 결과에 나타나지 않았습니다.</translation>
    </message>
    <message>
        <source>Right: %1</source>
        <translation>맞았습니다: %1</translation>
    </message>
    <message>
        <source>You predicted nothing. The run showed: %1</source>
        <translation>예측하지 않음 · 실제 결과: %1</translation>
    </message>
    <message>
        <source>You answered: %1. The run showed: %2</source>
        <translation>내 예측: %1 · 실제 결과: %2</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>답 보기</translation>
    </message>
    <message>
        <source>Think first, then see the answer to this question</source>
        <translation>먼저 생각해 보고 이 질문의 답을 확인하세요</translation>
    </message>
    <message>
        <source>Nothing was repaired, so nothing was attacked.</source>
        <translation>고친 것이 없어서 공격하지 않았습니다.</translation>
    </message>
    <message>
        <source>Solved earlier with different steps.</source>
        <translation>이전에 다른 단계 구성으로 해결했습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RaceBar</name>
    <message>
        <source>Nothing to choose here: Step goes on.</source>
        <translation>여기서는 고를 것이 없습니다. ‘한 단계’로 나아갑니다.</translation>
    </message>
    <message>
        <source>Who goes next?</source>
        <translation>다음은 누구 차례인가요?</translation>
    </message>
    <message>
        <source>tries the lock again</source>
        <translation>잠금을 다시 시도</translation>
    </message>
    <message>
        <source>waits for the lock</source>
        <translation>잠금을 기다림</translation>
    </message>
    <message>
        <source>%1, operation %2</source>
        <translation>%1, 연산 %2</translation>
    </message>
    <message>
        <source>worker %1 (%2)</source>
        <translation>worker %1(%2)</translation>
    </message>
    <message>
        <source>%1 waits for the write lock that another worker holds: %2</source>
        <translation>%1: 다른 worker가 잡은 쓰기 잠금을 기다림: %2</translation>
    </message>
    <message>
        <source>%1 does its next step: %2</source>
        <translation>%1: 다음 단계를 진행: %2</translation>
    </message>
    <message>
        <source>It holds the write lock.</source>
        <translation>쓰기 잠금을 잡고 있습니다.</translation>
    </message>
    <message>
        <source>What else can become of worker %1</source>
        <translation>worker %1에 일어날 수 있는 다른 일</translation>
    </message>
    <message>
        <source>Kill worker %1 here</source>
        <translation>여기서 worker %1 강제 종료</translation>
    </message>
    <message>
        <source>The lock wait is over</source>
        <translation>잠금 대기 끝내기</translation>
    </message>
    <message>
        <source>Clients’ clocks</source>
        <translation>클라이언트 시계</translation>
    </message>
    <message>
        <source>Let a client stop waiting, or end its pause</source>
        <translation>클라이언트가 기다리기를 그만두거나 쉬기를 마치게 합니다</translation>
    </message>
    <message>
        <source>Client %1 stops waiting</source>
        <translation>클라이언트 %1: 그만 기다림</translation>
    </message>
    <message>
        <source>Client %1 ends its pause</source>
        <translation>클라이언트 %1: 재시도 대기 끝내기</translation>
    </message>
    <message>
        <source>Without it</source>
        <translation>따르지 않기</translation>
    </message>
    <message>
        <source>Run without the schedule from now on</source>
        <translation>앞으로는 이 실행 순서 없이 실행합니다</translation>
    </message>
    <message>
        <source>Schedule: %1</source>
        <translation>실행 순서: %1</translation>
    </message>
    <message>
        <source>relay (%1)</source>
        <translation>전달 프로세스(%1)</translation>
    </message>
</context>
<context>
    <name>retrylab::RailDeck</name>
    <message>
        <source>No other design</source>
        <translation>비교하지 않기</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>Kill it in every gap</source>
        <translation>모든 지점에서 종료</translation>
    </message>
    <message>
        <source>One run for each gap, one after the other: a sign remains where it died</source>
        <translation>종료 지점마다 한 번씩 차례로 실행하고, 죽은 자리에 결과를 기호로 남깁니다</translation>
    </message>
    <message>
        <source>Compare with…</source>
        <translation>다른 설계와 비교…</translation>
    </message>
    <message>
        <source>Another design below this one, killed in the same way</source>
        <translation>다른 설계를 아래에 놓고 똑같이 강제 종료해 봅니다</translation>
    </message>
    <message>
        <source>The steps by which a worker handles a request. A box holds what one COMMIT makes valid together. Click between two steps, and the worker is killed there. The signs say how it ended when it died there.</source>
        <translation>worker가 요청을 처리하는 단계입니다. 상자 하나에 든 단계는 한 COMMIT으로 함께 확정됩니다. 두 단계 사이를 누르면 worker가 그 자리에서 강제 종료됩니다. 기호는 그 자리에서 죽었을 때의 결과입니다.</translation>
    </message>
    <message>
        <source>Which should I use?</source>
        <translation>어떤 설계를 쓸까요?</translation>
    </message>
</context>
<context>
    <name>retrylab::RailEditor</name>
    <message>
        <source>Steps of the design</source>
        <translation>설계의 단계</translation>
    </message>
    <message>
        <source>%1 of %2: %3</source>
        <translation>%2단계 중 %1번째: %3</translation>
    </message>
    <message>
        <source>Drag it to another place, or off the rail to remove it.</source>
        <translation>끌어서 자리를 옮기고, 그림 밖으로 끌어내면 지워집니다.</translation>
    </message>
    <message>
        <source>Drag a step here.</source>
        <translation>여기로 단계를 끌어 놓으세요.</translation>
    </message>
    <message>
        <source>The steps with which a worker handles a request; a box is one COMMIT. Drag a step to another place, or off the rail to remove it. With keys: the arrows choose, Ctrl and an arrow moves, Delete removes.</source>
        <translation>worker가 요청을 처리하는 단계입니다. 상자 하나가 COMMIT 하나입니다. 단계를 끌어 자리를 옮기고, 그림 밖으로 끌어내면 지워집니다. 키로는 화살표로 고르고, Ctrl과 화살표로 옮기고, Delete로 지웁니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RailRow</name>
    <message>
        <source>relay:</source>
        <translation>전달 프로세스:</translation>
    </message>
</context>
<context>
    <name>retrylab::RailView</name>
    <message>
        <source>commits alone</source>
        <translation>따로 커밋</translation>
    </message>
    <message>
        <source>one COMMIT</source>
        <translation>한 COMMIT</translation>
    </message>
    <message>
        <source>Steps and kill point</source>
        <translation>단계와 종료 지점</translation>
    </message>
    <message>
        <source>The worker is killed %1.</source>
        <translation>%1에 worker를 종료합니다.</translation>
    </message>
    <message>
        <source>No kill point is chosen.</source>
        <translation>종료 지점을 고르지 않았습니다.</translation>
    </message>
    <message>
        <source>Another design handles the retry. Click to see your own and choose its kill point.</source>
        <translation>재시도는 다른 설계가 처리합니다. 누르면 고른 설계를 보고 종료 지점을 정할 수 있습니다.</translation>
    </message>
    <message>
        <source>The worker dies here. Click to let it live.</source>
        <translation>worker가 여기서 죽습니다. 누르면 종료 지점을 없앱니다.</translation>
    </message>
    <message>
        <source>Kill the worker %1</source>
        <translation>%1에 worker 종료</translation>
    </message>
    <message>
        <source>The worker is killed inside %1.</source>
        <translation>worker가 %1 안에서 종료됩니다.</translation>
    </message>
    <message>
        <source>The relay&apos;s steps and kill point</source>
        <translation>전달 프로세스의 단계와 종료 지점</translation>
    </message>
    <message>
        <source>✕ kill inside</source>
        <translation>× 단계 안에서 종료</translation>
    </message>
    <message>
        <source>✕ kill here</source>
        <translation>× 여기서 종료</translation>
    </message>
    <message>
        <source>Killed %1: %2.</source>
        <translation>%1에 종료: %2.</translation>
    </message>
    <message>
        <source>Killed %1: not run yet.</source>
        <translation>%1에 종료: 아직 실행하지 않았습니다.</translation>
    </message>
    <message>
        <source>Click to see this death.</source>
        <translation>누르면 이 경우의 실행을 봅니다.</translation>
    </message>
    <message>
        <source>The worker dies here. Drag the flag to another place; its ✕ takes it away.</source>
        <translation>worker가 여기서 죽습니다. 깃발을 끌면 자리를 옮기고, ×를 누르면 없앱니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RepairField</name>
    <message>
        <source>Moves: %1 of %2</source>
        <translation>조작 횟수: %1/%2</translation>
    </message>
    <message>
        <source>A move takes one step to another place, or adds, removes or replaces one.</source>
        <translation>단계 하나를 다른 자리로 옮기거나, 넣거나, 빼거나, 바꾸면 한 번입니다.</translation>
    </message>
    <message>
        <source>As it was</source>
        <translation>처음으로</translation>
    </message>
    <message>
        <source>Too many moves: %1 at most</source>
        <translation>너무 많이 옮겼습니다. 최대 %1번</translation>
    </message>
</context>
<context>
    <name>retrylab::RetentionBand</name>
    <message>
        <source>When the client asks again</source>
        <translation>클라이언트가 다시 요청하는 때</translation>
    </message>
    <message>
        <source>%1 after its first try. Records are kept for %2, clients may retry for %3.</source>
        <translation>첫 시도에서 %1 뒤. 완료 기록 보관 %2, 재시도 허용 %3.</translation>
    </message>
    <message>
        <source>Drag the retry to any time, or use the arrow keys</source>
        <translation>재시도를 원하는 때로 끌거나 화살표 키로 옮깁니다</translation>
    </message>
    <message>
        <source>first try</source>
        <translation>첫 시도</translation>
    </message>
    <message>
        <source>asks again after %1</source>
        <translation>%1 뒤에 다시 요청</translation>
    </message>
    <message>
        <source>clients may retry: %1</source>
        <translation>재시도 허용: %1</translation>
    </message>
    <message>
        <source>records are kept: %1</source>
        <translation>완료 기록 보관: %1</translation>
    </message>
    <message>
        <source>refused by age: %1</source>
        <translation>오래되어 거절: %1</translation>
    </message>
    <message>
        <source>danger: %1 without a record</source>
        <translation>위험: %1 동안 완료 기록 없음</translation>
    </message>
</context>
<context>
    <name>retrylab::RetentionView</name>
    <message>
        <source>“%1” is no period: write 90s, 15m, 1h or 7d, up to a hundred years.</source>
        <translation>‘%1’: 기간이 아닙니다. 90s, 15m, 1h, 7d처럼, 백 년까지 적을 수 있습니다.</translation>
    </message>
    <message>
        <source>Ask again after %1</source>
        <translation>%1 뒤에 다시 요청하기</translation>
    </message>
    <message>
        <source>Keep records</source>
        <translation>완료 기록 보관</translation>
    </message>
    <message>
        <source>How long completion records are kept: 90s, 15m, 1h or 7d</source>
        <translation>완료 기록을 보관하는 기간: 90s, 15m, 1h, 7d</translation>
    </message>
    <message>
        <source>Clients may retry</source>
        <translation>재시도 허용</translation>
    </message>
    <message>
        <source>How long a client may send its request again</source>
        <translation>클라이언트가 요청을 다시 보낼 수 있는 기간</translation>
    </message>
    <message>
        <source>What the server does with a request whose record may be gone</source>
        <translation>완료 기록이 지워졌을 수 있는 요청을 서버가 어떻게 하는지</translation>
    </message>
    <message>
        <source>Ask again after</source>
        <translation>다시 요청하는 때</translation>
    </message>
    <message>
        <source>When the retry comes: on the lab&apos;s clock, nothing waits</source>
        <translation>재시도가 오는 때. 실험 시계이므로 실제로 기다리지 않습니다</translation>
    </message>
    <message>
        <source>take it as new</source>
        <translation>새 요청으로 처리</translation>
    </message>
    <message>
        <source>refuse it by its age</source>
        <translation>오래된 요청은 거절</translation>
    </message>
    <message>
        <source>Really runs it: the first try is done and its reply lost, then the client asks again</source>
        <translation>실제로 실행합니다. 첫 시도는 처리되지만 응답이 사라지고, 클라이언트가 다시 요청합니다</translation>
    </message>
    <message>
        <source>The server does the request and dies before it can answer. Drag the retry to any time, and run.</source>
        <translation>서버는 요청을 처리하고 응답하기 전에 죽습니다. 재시도를 원하는 때로 끌어 놓고 실행해 보세요.</translation>
    </message>
    <message>
        <source>Asked again after %1: %2. Jobs %3, records %4.</source>
        <translation>%1 뒤에 다시 요청: %2. 작업 %3, 완료 기록 %4.</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>Step through it in “Kill a process”</source>
        <translation>‘프로세스 종료’ 화면에서 한 단계씩 보기</translation>
    </message>
    <message>
        <source>Sets the experiment up on the page “Kill a process”, paused before its first step</source>
        <translation>‘프로세스 종료’ 화면에 이 실험을 준비하고 첫 단계 앞에서 멈춥니다</translation>
    </message>
    <message>
        <source>After the record expires</source>
        <translation>완료 기록 만료 후</translation>
    </message>
</context>
<context>
    <name>retrylab::RewindBar</name>
    <message>
        <source>One event back</source>
        <translation>이전 이벤트</translation>
    </message>
    <message>
        <source>One event on</source>
        <translation>다음 이벤트</translation>
    </message>
    <message>
        <source>Rewind: every panel shows that moment</source>
        <translation>되감기: 모든 패널이 그 순간을 보여 줍니다</translation>
    </message>
    <message>
        <source>Rewind</source>
        <translation>되감기</translation>
    </message>
</context>
<context>
    <name>retrylab::RowsModel</name>
    <message>
        <source>earlier</source>
        <translation>이전 실행</translation>
    </message>
    <message>
        <source>Not committed: only this worker&apos;s open transaction has the row</source>
        <translation>커밋 전: 이 worker의 열린 트랜잭션에만 있는 행입니다</translation>
    </message>
    <message>
        <source>Names job %1, which does not exist</source>
        <translation>이 기록이 가리키는 작업은 없습니다: 작업 %1</translation>
    </message>
    <message>
        <source>The same request was done %1 times</source>
        <translation>같은 요청이 %1번 처리되었습니다</translation>
    </message>
    <message>
        <source>%1 records with the same key</source>
        <translation>키가 같은 완료 기록이 %1개 있습니다</translation>
    </message>
    <message>
        <source>New with the last change</source>
        <translation>마지막 변경으로 생긴 행입니다</translation>
    </message>
    <message>
        <source>mark</source>
        <translation>표시</translation>
    </message>
    <message>
        <source>INTEGER PRIMARY KEY: SQLite gives it</source>
        <translation>INTEGER PRIMARY KEY: SQLite가 매깁니다</translation>
    </message>
    <message>
        <source>What the job is</source>
        <translation>작업의 내용</translation>
    </message>
    <message>
        <source>Who asked; with rid it is the key</source>
        <translation>호출한 쪽. 요청 번호(rid)와 짝을 이루어 키가 됩니다</translation>
    </message>
    <message>
        <source>The request number (idempotency key)</source>
        <translation>요청 번호(idempotency key)</translation>
    </message>
    <message>
        <source>What was asked, to recognise another payload under the same number</source>
        <translation>요청 내용. 같은 번호에 다른 내용이 오는지 확인하는 데 씁니다</translation>
    </message>
    <message>
        <source>%1, try %2</source>
        <translation>%1 · %2 번째 시도</translation>
    </message>
    <message>
        <source>from worker</source>
        <translation>저장한 worker</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>처리 중</translation>
    </message>
    <message>
        <source>result is NULL: the key is reserved, and the request not done yet</source>
        <translation>result가 NULL입니다. 키만 잡아 두었고 요청은 아직 끝나지 않았습니다</translation>
    </message>
    <message>
        <source>◌ not committed, + new, ×2 done twice, ∅ no such job, … in progress</source>
        <translation>◌ 커밋 전, + 새 행, ×2 두 번 처리됨, ∅ 없는 작업, … 처리 중</translation>
    </message>
    <message>
        <source>The id of the job: what a REPLAY answers; in progress while it is NULL</source>
        <translation>작업의 id. REPLAY가 돌려주는 값이며, NULL이면 처리 중입니다</translation>
    </message>
    <message>
        <source>The number of the worker that inserted the row, as on the timeline, and for which try</source>
        <translation>행을 넣은 worker의 번호(시간 그림과 같음)와 몇 번째 시도인지</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>보냄</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>대기</translation>
    </message>
    <message>
        <source>paid back</source>
        <translation>환불됨</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>%1 mails for the same request</source>
        <translation>같은 요청에 메일 %1통</translation>
    </message>
    <message>
        <source>%1 charges for the same request</source>
        <translation>같은 요청에 결제 %1번</translation>
    </message>
    <message>
        <source>Paid back</source>
        <translation>환불됨</translation>
    </message>
    <message>
        <source>What is to be sent</source>
        <translation>보낼 내용</translation>
    </message>
    <message>
        <source>Whether the relay has marked the message as sent</source>
        <translation>전달 프로세스가 메시지를 보낸 것으로 표시했는지</translation>
    </message>
    <message>
        <source>to</source>
        <translation>받는 사람</translation>
    </message>
    <message>
        <source>Who got the mail</source>
        <translation>메일을 받은 사람</translation>
    </message>
    <message>
        <source>text</source>
        <translation>내용</translation>
    </message>
    <message>
        <source>What it says</source>
        <translation>메일의 내용</translation>
    </message>
    <message>
        <source>for</source>
        <translation>대상</translation>
    </message>
    <message>
        <source>What the payment was for, as its sender wrote it</source>
        <translation>보낸 쪽이 적은 결제 대상</translation>
    </message>
    <message>
        <source>key</source>
        <translation>번호</translation>
    </message>
    <message>
        <source>The number by which the service knows a second try again</source>
        <translation>서비스가 재시도를 알아보는 번호</translation>
    </message>
    <message>
        <source>another program</source>
        <translation>다른 프로그램</translation>
    </message>
    <message>
        <source>The request number that the job carries</source>
        <translation>작업 행에 저장된 요청 번호</translation>
    </message>
    <message>
        <source>number</source>
        <translation>번호</translation>
    </message>
    <message>
        <source>The request&apos;s number, with its scope</source>
        <translation>범위가 붙은 요청 번호</translation>
    </message>
    <message>
        <source>The id of the job: what a REPLAY answers</source>
        <translation>작업의 id. REPLAY는 이 값으로 응답합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::RunControls</name>
    <message>
        <source>Run</source>
        <translation>실행</translation>
    </message>
    <message>
        <source>Start the experiment</source>
        <translation>실험을 시작합니다</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>한 단계</translation>
    </message>
    <message>
        <source>Do the next thing only; starts a run if there is none</source>
        <translation>다음 한 가지만 합니다. 실행 중이 아니면 새로 시작합니다</translation>
    </message>
    <message>
        <source>Kill now</source>
        <translation>지금 종료</translation>
    </message>
    <message>
        <source>SIGKILL the workers that have a request in hand, wherever they are</source>
        <translation>요청을 처리 중인 worker를 그 자리에서 SIGKILL로 종료합니다</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>The clients send their requests once more, with the payload as it is now</source>
        <translation>클라이언트가 지금 적힌 내용으로 요청을 한 번 더 보냅니다</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>초기화</translation>
    </message>
    <message>
        <source>End the run and empty both tables</source>
        <translation>실행을 끝내고 두 표를 비웁니다</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>속도</translation>
    </message>
    <message>
        <source>From step by step to as fast as it goes</source>
        <translation>한 단계씩부터 제한 없음까지</translation>
    </message>
    <message>
        <source>step by step</source>
        <translation>한 단계씩</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>제한 없음</translation>
    </message>
    <message>
        <source>one in %1 s</source>
        <translation>%1초에 하나</translation>
    </message>
    <message>
        <source>%1 a second</source>
        <translation>1초에 %1단계</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>멈춤</translation>
    </message>
    <message>
        <source>Stop before the next thing happens</source>
        <translation>다음 일이 일어나기 전에 멈춥니다</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>계속</translation>
    </message>
    <message>
        <source>Let things happen by themselves again</source>
        <translation>다시 저절로 진행하게 합니다</translation>
    </message>
    <message>
        <source>Moves the clock by which records grow old, as Keep records says; nothing waits</source>
        <translation>완료 기록이 얼마나 오래되었는지 재는 시계를 옮깁니다(‘완료 기록 보관’ 참고). 실제로 기다리지는 않습니다</translation>
    </message>
    <message>
        <source>Clock one hour forward</source>
        <translation>시계를 1시간 앞으로</translation>
    </message>
    <message>
        <source>Clock one day forward</source>
        <translation>시계를 하루 앞으로</translation>
    </message>
    <message>
        <source>Clock one hour back</source>
        <translation>시계를 1시간 뒤로</translation>
    </message>
    <message>
        <source>slow motion</source>
        <translation>느린 동작</translation>
    </message>
    <message>
        <source>Empty the tables?</source>
        <translation>표를 비울까요?</translation>
    </message>
    <message>
        <source>%1 holds jobs: %2, records: %3. They would be deleted.</source>
        <translation>%1에 작업 %2개, 완료 기록 %3개가 있습니다. 계속하면 모두 지워집니다.</translation>
    </message>
    <message>
        <source>To keep the rows, untick “Empty the tables first”, or open another lab file.</source>
        <translation>행을 남겨 두려면 ‘먼저 표를 비움’을 끄거나 다른 실험 파일을 여세요.</translation>
    </message>
    <message>
        <source>Empty them</source>
        <translation>비우기</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>한 단계 뒤로</translation>
    </message>
    <message>
        <source>Every panel shows the moment before; nothing is undone</source>
        <translation>모든 패널이 바로 앞의 순간을 보여 줍니다. 한 일을 취소하지는 않습니다</translation>
    </message>
    <message>
        <source>Start what this page does</source>
        <translation>이 화면의 실행을 시작합니다</translation>
    </message>
    <message>
        <source>End of the run. Click Run or Step to start a new one.</source>
        <translation>실행이 끝났습니다. 새로 시작하려면 “실행”이나 “한 단계”를 누르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::RunFiles</name>
    <message>
        <source>Open runs…</source>
        <translation>저장한 실행 열기…</translation>
    </message>
    <message>
        <source>See again what a kept run has shown</source>
        <translation>저장해 둔 실행을 다시 봅니다</translation>
    </message>
    <message>
        <source>Open runs</source>
        <translation>저장한 실행 열기</translation>
    </message>
    <message>
        <source>Runs (*.retrylab)</source>
        <translation>실행 (*.retrylab)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>%1 has no runs.</source>
        <translation>%1에는 저장된 실행이 없습니다.</translation>
    </message>
    <message>
        <source>Save run…</source>
        <translation>실행 저장…</translation>
    </message>
    <message>
        <source>Keep the run on this page, with every moment of it</source>
        <translation>이 화면의 실행을 모든 순간과 함께 저장합니다</translation>
    </message>
    <message>
        <source>Save run</source>
        <translation>실행 저장</translation>
    </message>
    <message>
        <source>Save as web page…</source>
        <translation>웹 페이지로 저장…</translation>
    </message>
    <message>
        <source>The run on this page, to be stepped through in a browser, on a phone too</source>
        <translation>이 화면의 실행을 브라우저와 휴대전화에서 한 단계씩 볼 수 있게 저장합니다</translation>
    </message>
    <message>
        <source>There is no run on this page that could be kept.</source>
        <translation>이 화면에는 저장할 수 있는 실행이 없습니다.</translation>
    </message>
    <message>
        <source>Save as web page</source>
        <translation>웹 페이지로 저장</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>웹 페이지(*.html)</translation>
    </message>
    <message>
        <source>The web page is written: %1</source>
        <translation>웹 페이지를 저장했습니다: %1</translation>
    </message>
    <message>
        <source>Kept in %1</source>
        <translation>저장했습니다: %1</translation>
    </message>
    <message>
        <source>Runs and web pages of them (*.retrylab *.html)</source>
        <translation>실행 파일과 실행 웹 페이지(*.retrylab *.html)</translation>
    </message>
    <message>
        <source>Save lecture</source>
        <translation>강의 저장</translation>
    </message>
    <message>
        <source>Save all runs in the list, with their captions</source>
        <translation>목록의 모든 실행을 설명과 함께 저장합니다</translation>
    </message>
    <message>
        <source>Not saved: this run would replace the open lecture %1. Choose another name, or use “Save lecture”.</source>
        <translation>저장하지 않았습니다. 열려 있는 강의 %1 파일을 이 실행으로 덮어쓰게 됩니다. 다른 이름을 고르거나 “강의 저장”을 사용하세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::RunList</name>
    <message>
        <source>Kept runs</source>
        <translation>저장한 실행</translation>
    </message>
    <message>
        <source>Close the list, and have your own settings again</source>
        <translation>목록을 닫고 원래 설정으로 돌아갑니다</translation>
    </message>
    <message>
        <source>Close the list of runs</source>
        <translation>실행 목록 닫기</translation>
    </message>
    <message>
        <source>Your words for the class</source>
        <translation>학생들에게 할 말</translation>
    </message>
    <message>
        <source>Add the run on screen</source>
        <translation>화면의 실행 추가</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>삭제</translation>
    </message>
    <message>
        <source>Click a run to see it. Drag it to another place in the lecture, or press Alt+Up and Alt+Down. In a presentation, Page Down goes on to the next.</source>
        <translation>실행을 누르면 보입니다. 끌거나 Alt+위, Alt+아래를 눌러 수업 순서를 바꿀 수 있습니다. 발표 화면에서는 Page Down으로 다음 실행으로 넘어갑니다.</translation>
    </message>
    <message>
        <source>Stand above the run whenever it is shown</source>
        <translation>이 실행을 보여 줄 때마다 위에 나타납니다</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>나란히 보기</translation>
    </message>
    <message>
        <source>Two runs on one clock, to see where they part: choose two with Ctrl and a click. With one chosen, the other is the run that was made last.</source>
        <translation>두 실행을 한 시계에 맞춰 놓고 어디서 갈라지는지 봅니다. Ctrl을 누른 채 클릭해 두 개를 고르세요. 하나만 고르면 마지막으로 한 실행과 나란히 놓습니다.</translation>
    </message>
    <message>
        <source>It joins the list, below the others</source>
        <translation>목록 맨 아래에 더합니다</translation>
    </message>
    <message>
        <source>Take the chosen runs out of the list; files stay as they are</source>
        <translation>고른 실행을 목록에서 뺍니다. 파일은 그대로 남습니다</translation>
    </message>
    <message>
        <source>All runs of the list as one file, in their order and with your words</source>
        <translation>목록의 모든 실행을 순서와 설명 그대로 파일 하나로 저장합니다</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>되돌리기</translation>
    </message>
    <message>
        <source>Restore the runs you removed last</source>
        <translation>마지막으로 뺀 실행을 되살립니다</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>새로 저장…</translation>
    </message>
    <message>
        <source>Save the lecture under another name</source>
        <translation>강의를 다른 이름으로 저장합니다</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>저장</translation>
    </message>
</context>
<context>
    <name>retrylab::SearchForm</name>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Stop here, and show what has been found so far</source>
        <translation>여기서 멈추고 지금까지 찾은 것을 보여 줍니다</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>진행률</translation>
    </message>
</context>
<context>
    <name>retrylab::SheetDialog</name>
    <message>
        <source>Tables as text</source>
        <translation>표를 텍스트로</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>미리 보기</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>표</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>형식</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>복사했습니다.</translation>
    </message>
    <message>
        <source>Save for Excel</source>
        <translation>Excel용으로 저장</translation>
    </message>
    <message>
        <source>Start the CSV file with a byte-order mark, so that Excel reads it as UTF-8</source>
        <translation>Excel이 UTF-8로 읽도록 CSV 파일 앞에 BOM을 붙입니다</translation>
    </message>
</context>
<context>
    <name>retrylab::SideBySide</name>
    <message>
        <source>Back to the list</source>
        <translation>목록으로</translation>
    </message>
    <message>
        <source>Each run by itself again</source>
        <translation>실행을 다시 하나씩 봅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::SkillMap</name>
    <message>
        <source>What you can do</source>
        <translation>할 수 있는 것</translation>
    </message>
    <message>
        <source>How much of each you can do: right answers and solved tasks. A click leads to the next lesson; start a lesson over to answer it anew.</source>
        <translation>주제별로 맞힌 문제와 푼 과제의 수입니다. 누르면 다음에 할 수업으로 갑니다. 틀린 문제는 수업을 처음부터 다시 시작해 풀 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::SkillTile</name>
    <message>
        <source>All of it done</source>
        <translation>모두 마쳤습니다</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>다음: %1</translation>
    </message>
    <message>
        <source>%1: %2 of %3</source>
        <translation>%1: %3개 중 %2개</translation>
    </message>
</context>
<context>
    <name>retrylab::StepPalette</name>
    <message>
        <source>Drag it onto the rail, or click to add it behind the chosen step.</source>
        <translation>단계 그림으로 끌어 놓거나, 눌러서 고른 단계 뒤에 넣습니다.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 넣기</translation>
    </message>
</context>
<context>
    <name>retrylab::StoryDeck</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Back to the live run</source>
        <translation>지금 실행으로 돌아가기</translation>
    </message>
    <message>
        <source>Go on from here</source>
        <translation>여기서부터 이어서 실행</translation>
    </message>
    <message>
        <source>Real workers do again what was done up to this moment. Then it is yours: step, kill, or ask for something else.</source>
        <translation>실제 worker가 이 순간까지 한 일을 다시 합니다. 그다음은 마음대로 하세요. 한 단계씩 진행하거나, 종료하거나, 다른 요청을 보낼 수 있습니다.</translation>
    </message>
    <message>
        <source>Back to the lecture</source>
        <translation>수업으로 돌아가기</translation>
    </message>
    <message>
        <source>The kept run that was shown last, from its beginning</source>
        <translation>마지막으로 보던 저장한 실행을 처음부터 다시 봅니다</translation>
    </message>
    <message>
        <source>The run that was made last, as far as it has come</source>
        <translation>마지막으로 한 실행을 지금까지 진행된 데까지 봅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::StoryPanel</name>
    <message>
        <source>Replay it step by step</source>
        <translation>한 단계씩 다시 보기</translation>
    </message>
    <message>
        <source>How, step by step</source>
        <translation>단계별 과정</translation>
    </message>
    <message>
        <source>The shortest run that ends so, as it really was: a column for each worker.</source>
        <translation>이렇게 끝나는 가장 짧은 실행을 실제로 일어난 그대로 보여 줍니다. worker마다 열이 하나씩 있습니다.</translation>
    </message>
    <message>
        <source>Time goes down. Box: a transaction. Padlock and thick edge: it holds the write lock. Hatching: it waits.</source>
        <translation>시간은 아래로 흐릅니다. 상자: 트랜잭션. 자물쇠와 굵은 선: 쓰기 잠금을 잡고 있음. 빗금: 잠금을 기다림.</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
    <message>
        <source>Copy the schedule as text, as retrylab run race --schedule takes it</source>
        <translation>실행 순서를 retrylab run race --schedule에 쓰는 글로 복사합니다</translation>
    </message>
    <message>
        <source>Runs this in “Kill a process”, paused: Step goes from choice to choice, Resume plays it</source>
        <translation>‘프로세스 종료’ 화면에서 이 과정을 처음부터 멈춘 채로 엽니다. ‘한 단계’로 하나씩 넘기고, ‘계속’으로 이어서 봅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::TablePanel</name>
    <message>
        <source>rows: %1</source>
        <translation>%1행</translation>
    </message>
    <message>
        <source>the last %1 of %2 rows</source>
        <translation>%2행 가운데 마지막 %1행</translation>
    </message>
    <message>
        <source>no rows</source>
        <translation>행 없음</translation>
    </message>
    <message>
        <source>Delete all completion records, as when their retention period is over</source>
        <translation>보관 기간이 지난 것처럼 완료 기록을 모두 지웁니다</translation>
    </message>
    <message>
        <source>Delete records</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>The table jobs: the effects</source>
        <translation>jobs 표: 효과</translation>
    </message>
    <message>
        <source>The table requests: the completion records</source>
        <translation>requests 표: 완료 기록</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>손상</translation>
    </message>
    <message>
        <source>cannot be read: corrupt</source>
        <translation>손상되어 읽을 수 없음</translation>
    </message>
    <message>
        <source>The rows of the lab file at this moment. Dashed ones are not committed yet: they vanish if their worker dies.</source>
        <translation>이 순간 실험 파일에 있는 행입니다. 점선으로 표시한 행은 아직 커밋되지 않아서 worker가 종료되면 사라집니다.</translation>
    </message>
    <message>
        <source>The table outbox: messages that a relay sends, in the lab file</source>
        <translation>outbox 표: 전달 프로세스가 보낼 메시지(실험 파일 안)</translation>
    </message>
    <message>
        <source>The mail service&apos;s own table: what it has sent</source>
        <translation>메일 서비스의 표: 보낸 메일</translation>
    </message>
    <message>
        <source>The payment service&apos;s own table: what it has charged</source>
        <translation>결제 서비스의 표: 이루어진 결제</translation>
    </message>
    <message>
        <source>Of a large table the last %1 rows are kept here, and those that you look at, so that the window needs no more memory however long another program writes. All are counted.</source>
        <translation>표가 크면 마지막 %1행과 지금 보고 있는 행만 여기에 둡니다. 그래서 다른 프로그램이 아무리 오래 써도 창이 쓰는 메모리는 늘지 않습니다. 개수는 모든 행을 셉니다.</translation>
    </message>
    <message>
        <source>The cache: the numbers that it keeps, until it is restarted</source>
        <translation>캐시: 다시 시작할 때까지 보관하는 번호</translation>
    </message>
</context>
<context>
    <name>retrylab::TaskBar</name>
    <message>
        <source>This is a way that is known. Start over to do it yourself.</source>
        <translation>알려진 풀이입니다. 직접 해 보려면 다시 시작하세요.</translation>
    </message>
    <message>
        <source>Broken!</source>
        <translation>무너졌습니다!</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>다시 시작</translation>
    </message>
    <message>
        <source>The server as it was given, with nothing done to it</source>
        <translation>아무것도 하지 않은, 처음 받은 서버로 돌아갑니다</translation>
    </message>
    <message>
        <source>Show a way</source>
        <translation>풀이 보기</translation>
    </message>
    <message>
        <source>Run the shortest known solution step by step</source>
        <translation>알려진 가장 짧은 풀이를 한 단계씩 실행합니다</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>수업으로 돌아가기</translation>
    </message>
    <message>
        <source>You may use: %1.</source>
        <translation>쓸 수 있는 수단: %1.</translation>
    </message>
    <message>
        <source>click between two steps</source>
        <translation>두 단계 사이를 누르기</translation>
    </message>
    <message>
        <source>set Clients to 2</source>
        <translation>클라이언트를 2로</translation>
    </message>
    <message>
        <source>run step by step, and pick one</source>
        <translation>한 단계씩 실행하며 고르기</translation>
    </message>
    <message>
        <source>click its arrow</source>
        <translation>화살표 누르기</translation>
    </message>
    <message>
        <source>pick it step by step, or in the menu Run</source>
        <translation>한 단계씩 실행하며 고르거나 실행 메뉴에서</translation>
    </message>
    <message>
        <source>above the table of records</source>
        <translation>완료 기록 표 위에서</translation>
    </message>
</context>
<context>
    <name>retrylab::TimelineView</name>
    <message>
        <source>Press Run: the clients, the workers and the database file appear here.</source>
        <translation>실행을 누르면 클라이언트, worker, 데이터베이스 파일이 여기에 나타납니다.</translation>
    </message>
    <message>
        <source>In order, not to scale: point at a place for its time.</source>
        <translation>순서만 나타내며, 간격은 실제 시간과 다릅니다. 마우스를 올리면 시각이 보입니다.</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>일어난 일</translation>
    </message>
    <message>
        <source>%1 ms after the start, lab clock %2 ms</source>
        <translation>시작한 뒤 %1 ms, 실험 시계 %2 ms</translation>
    </message>
    <message>
        <source>Before the run.</source>
        <translation>실행하기 전입니다.</translation>
    </message>
    <message>
        <source>What happened, in its order: a lane for each client, for each worker and for the lab file. Click anywhere, and every panel shows that moment.</source>
        <translation>일어난 일을 순서대로 보여 줍니다. 클라이언트와 worker, 실험 파일이 한 줄씩 차지합니다. 아무 곳이나 클릭하면 모든 패널이 그 순간을 보여 줍니다.</translation>
    </message>
    <message>
        <source>A message on its way: click it, and you can lose it, double it or hold it back.</source>
        <translation>가는 중인 메시지입니다. 클릭하면 없애거나, 두 번 보내거나, 붙잡아 둘 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::Tour</name>
    <message>
        <source>A client asks a server to make a report. Press Run.</source>
        <translation>클라이언트가 서버에 보고서를 만들어 달라고 요청합니다. 실행을 누르세요.</translation>
    </message>
    <message>
        <source>The job is done, and a record says so. One COMMIT has stored both.</source>
        <translation>작업이 끝났고, 끝났다는 완료 기록도 있습니다. COMMIT 하나가 둘을 함께 저장했습니다.</translation>
    </message>
    <message>
        <source>These are the server’s steps. Now it is to die where the flag stands, just before COMMIT. Press Run.</source>
        <translation>서버가 거치는 단계입니다. 이번에는 깃발이 있는 곳, COMMIT 바로 앞에서 서버가 죽습니다. 실행을 누르세요.</translation>
    </message>
    <message>
        <source>What was not committed is gone with the server. So the retry did the work, and did it once: it was safe to ask again.</source>
        <translation>커밋하지 않은 것은 서버와 함께 사라졌습니다. 그래서 재시도가 작업을 했고, 작업은 한 번만 남았습니다. 다시 요청해도 안전했습니다.</translation>
    </message>
    <message>
        <source>This server stores the job first and the record later. It dies between the two. Press Run.</source>
        <translation>이 서버는 작업을 먼저 저장하고 완료 기록은 나중에 저장합니다. 이번에는 그 사이에서 죽습니다. 실행을 누르세요.</translation>
    </message>
    <message>
        <source>Two jobs for one request: the retry found no record of the first. It is safe to ask again when job and record come into the file together.</source>
        <translation>요청은 하나인데 작업은 둘입니다. 재시도가 첫 작업의 완료 기록을 찾지 못했기 때문입니다. 작업과 완료 기록이 파일에 함께 들어가야 다시 요청해도 안전합니다.</translation>
    </message>
    <message>
        <source>Now it is yours: move the flag, choose another design, or go on with the lessons.</source>
        <translation>이제 직접 해 보세요. 깃발을 옮기거나, 다른 설계를 고르거나, 수업으로 넘어가세요.</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>보기</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>To the lessons</source>
        <translation>수업으로</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>닫기</translation>
    </message>
    <message>
        <source>Stop showing</source>
        <translation>그만 보기</translation>
    </message>
    <message>
        <source>The server is dead, and its client has heard nothing. What do you expect?</source>
        <translation>서버가 죽어서 클라이언트는 아무 답도 듣지 못했습니다. 어떻게 될까요?</translation>
    </message>
    <message>
        <source>The same server. Now it dies after COMMIT, but before its answer. Press Run.</source>
        <translation>같은 서버입니다. 이번에는 COMMIT은 마쳤지만 응답하기 전에 죽습니다. 실행을 누르세요.</translation>
    </message>
    <message>
        <source>The retry found the record, and was only given the answer again: REPLAY. That is what records are for.</source>
        <translation>재시도는 완료 기록을 찾았고, 전에 한 응답만 다시 받았습니다. 그것이 REPLAY입니다. 완료 기록은 이러려고 남깁니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::WhyPanel</name>
    <message>
        <source>Why</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Whether the retry was safe, and why, as far as it can be told at this moment.</source>
        <translation>재시도가 안전했는지와 그 이유를, 이 순간까지 알 수 있는 만큼 설명합니다.</translation>
    </message>
</context>
</TS>
