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
        <source>delete the records</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>add a second client</source>
        <translation>두 번째 클라이언트</translation>
    </message>
    <message>
        <source>choose who runs next</source>
        <translation>worker 실행 순서 바꾸기</translation>
    </message>
    <message>
        <source>delay, drop or duplicate a message</source>
        <translation>메시지 지연, 유실 또는 중복</translation>
    </message>
    <message>
        <source>end a wait or move the clock</source>
        <translation>타임아웃 또는 시계 조정</translation>
    </message>
</context>
<context>
    <name>Attack</name>
    <message>
        <source>killed %1</source>
        <translation>강제 종료: %1</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>테스트하지 않음</translation>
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
        <translation>강제 종료 테스트: %1.</translation>
    </message>
    <message>
        <source>Races: %1.</source>
        <translation>경쟁 조건: %1.</translation>
    </message>
    <message>
        <source>Races with a kill: %1.</source>
        <translation>경쟁 중 강제 종료: %1.</translation>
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
    <message>
        <source>request lost</source>
        <translation>요청 유실</translation>
    </message>
    <message>
        <source>reply lost</source>
        <translation>응답 유실</translation>
    </message>
    <message>
        <source>reply duplicated</source>
        <translation>응답 중복</translation>
    </message>
    <message>
        <source>request duplicated</source>
        <translation>요청 중복</translation>
    </message>
    <message>
        <source>message delayed</source>
        <translation>메시지 지연</translation>
    </message>
    <message>
        <source>two concurrent requests</source>
        <translation>동시 요청 2개</translation>
    </message>
    <message>
        <source>two concurrent requests, one kill</source>
        <translation>동시 요청 2개, 강제 종료 1번</translation>
    </message>
    <message>
        <source>Lost and delayed messages: %1. Duplicated messages: not tested.</source>
        <translation>메시지 유실과 지연: %1. 메시지 중복: 테스트하지 않음.</translation>
    </message>
    <message>
        <source>The external service was down in every run, so delivery was not tested.</source>
        <translation>모든 실행에서 외부 서비스가 중단된 상태였으므로 전달 과정은 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>disk states sampled</source>
        <translation>디스크 상태 표본 검사</translation>
    </message>
    <message>
        <source>simulated power cut %1</source>
        <translation>%1 전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>a power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Not tested: a third worker, a second kill, a service crash, a client timeout while the worker is still running, %1.</source>
        <translation>검사하지 않은 것: 세 번째 worker, 두 번째 강제 종료, 서비스 장애, worker가 실행 중일 때의 클라이언트 타임아웃, %1.</translation>
    </message>
    <message>
        <source>Not tested: a third worker, a second kill, a client timeout while the worker is still running, %1.</source>
        <translation>검사하지 않은 것: 세 번째 worker, 두 번째 강제 종료, worker가 실행 중일 때의 클라이언트 타임아웃, %1.</translation>
    </message>
    <message>
        <source>the service fails, with no other fault</source>
        <translation>다른 장애 없이 외부 서비스만 실패</translation>
    </message>
    <message>
        <source>the service fails; %1</source>
        <translation>서비스 장애, %1</translation>
    </message>
    <message>
        <source>Because the service fails, the client never receives a result, even without a kill: its last attempt gets %1.</source>
        <translation>서비스 장애 때문에 강제 종료가 없어도 클라이언트는 결과를 받지 못합니다. 마지막 시도의 응답은 %1입니다.</translation>
    </message>
    <message>
        <source>simulated power cut inside a commit, before file operation %1</source>
        <translation>커밋 도중, 파일 연산 %1 직전에 전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>request %1: %2</source>
        <translation>요청 %1: %2</translation>
    </message>
    <message>
        <source>%1, with a WAL checkpoint after each commit</source>
        <translation>%1(커밋마다 WAL 체크포인트 실행)</translation>
    </message>
    <message>
        <source>Simulated power cuts at each kill point and inside each commit, with synchronous=%1: %2.</source>
        <translation>각 종료 지점과 각 커밋 도중의 전원 차단 시뮬레이션(synchronous=%1): %2.</translation>
    </message>
    <message>
        <source>a power cut during a race</source>
        <translation>경쟁 중의 전원 차단</translation>
    </message>
    <message>
        <source>Attempt limit for message faults: %1.</source>
        <translation>메시지 장애 탐색의 시도 한도: %1.</translation>
    </message>
</context>
<context>
    <name>Cause</name>
    <message>
        <source>the worker crashed between an effect and its record</source>
        <translation>효과를 낸 뒤 기록하기 전에 worker가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>the worker crashed after sending the email but before committing its record</source>
        <translation>이메일을 보낸 뒤 완료 기록을 커밋하기 전에 worker가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>the worker crashed after the charge but before committing its record</source>
        <translation>결제한 뒤 완료 기록을 커밋하기 전에 worker가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>the worker crashed after committing the job but before saving its record</source>
        <translation>작업을 커밋한 뒤 완료 기록을 저장하기 전에 worker가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>nothing checked the ID before the effect</source>
        <translation>효과를 내기 전에 번호를 확인하지 않았습니다</translation>
    </message>
    <message>
        <source>the work had been committed without a record</source>
        <translation>작업이 완료 기록 없이 커밋되어 있었습니다</translation>
    </message>
    <message>
        <source>the lookup searched a place where the key was never stored</source>
        <translation>키를 저장한 적이 없는 곳을 조회했습니다</translation>
    </message>
    <message>
        <source>the redelivery had a different message ID</source>
        <translation>재전달된 메시지의 번호가 달랐습니다</translation>
    </message>
    <message>
        <source>the retry had a different request ID</source>
        <translation>재시도의 요청 번호가 달랐습니다</translation>
    </message>
    <message>
        <source>the record had expired or been deleted</source>
        <translation>완료 기록이 만료되거나 삭제된 뒤였습니다</translation>
    </message>
    <message>
        <source>the effect survived the power cut but its record did not</source>
        <translation>전원 차단 뒤에 효과는 남고 완료 기록은 사라졌습니다</translation>
    </message>
    <message>
        <source>the cache restarted and lost the key</source>
        <translation>캐시가 재시작하면서 키를 잃었습니다</translation>
    </message>
    <message>
        <source>each worker looks for the key only in its own memory</source>
        <translation>각 worker가 자기 메모리에서만 키를 찾습니다</translation>
    </message>
    <message>
        <source>one worker looked for the record before another had saved it</source>
        <translation>한 worker가 완료 기록을 저장하기 전에 다른 worker가 조회했습니다</translation>
    </message>
    <message>
        <source>another worker took over an expired lease whose holder was still running</source>
        <translation>아직 처리 중인 worker의 임대가 만료되어 다른 worker가 넘겨받았습니다</translation>
    </message>
    <message>
        <source>an error stopped the worker between an effect and its record</source>
        <translation>효과를 낸 뒤 기록하기 전에 오류가 났습니다</translation>
    </message>
    <message>
        <source>the worker crashed after saving the record but before the effect</source>
        <translation>완료 기록을 저장한 뒤 효과를 내기 전에 worker가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>an error stopped the worker between the record and its effect</source>
        <translation>완료 기록을 저장한 뒤 효과를 내기 전에 오류가 났습니다</translation>
    </message>
    <message>
        <source>the worker sent the ack before it had finished the work</source>
        <translation>처리를 마치기 전에 ack를 보냈습니다</translation>
    </message>
    <message>
        <source>the worker reported success before it had finished the work</source>
        <translation>처리를 마치기 전에 성공했다고 응답했습니다</translation>
    </message>
    <message>
        <source>the worker that reserved the key never completed it</source>
        <translation>키를 예약한 worker가 처리를 완료하지 못했습니다</translation>
    </message>
    <message>
        <source>the power cut undid a commit</source>
        <translation>전원 차단으로 커밋이 취소됐습니다</translation>
    </message>
    <message>
        <source>an older write arrived late</source>
        <translation>예전 쓰기가 뒤늦게 도착했습니다</translation>
    </message>
    <message>
        <source>the lookup matched the ID without comparing the payload</source>
        <translation>요청 내용은 비교하지 않고 번호만 조회했습니다</translation>
    </message>
    <message>
        <source>the record was saved before the call to the service had succeeded</source>
        <translation>외부 호출이 성공하기 전에 완료 기록을 저장했습니다</translation>
    </message>
    <message>
        <source>these steps skip an effect even without a fault</source>
        <translation>이 설계는 장애가 없어도 효과 하나를 건너뜁니다</translation>
    </message>
    <message>
        <source>the power cut freed a message ID that the receiver had already seen</source>
        <translation>받는 쪽이 이미 본 메시지 번호가 전원 차단 뒤에 다시 쓰였습니다</translation>
    </message>
    <message>
        <source>reconciliation refunded the charge</source>
        <translation>대사 과정에서 결제가 환불됐습니다</translation>
    </message>
    <message>
        <source>the relay crashed after sending the email but before marking it as sent</source>
        <translation>이메일을 보낸 뒤 발송 완료로 표시하기 전에 전달 프로세스가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>an error kept the relay from marking the email as sent</source>
        <translation>오류 때문에 전달 프로세스가 이메일을 발송 완료로 표시하지 못했습니다</translation>
    </message>
    <message>
        <source>the relay crashed after marking the email as sent but before sending it</source>
        <translation>발송 완료로 표시한 뒤 이메일을 보내기 전에 전달 프로세스가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>the relay marked the email as sent before sending had succeeded</source>
        <translation>발송이 성공하기 전에 전달 프로세스가 발송 완료로 표시했습니다</translation>
    </message>
    <message>
        <source>the power cut undid the commit that marked the email as sent</source>
        <translation>발송 완료로 표시한 커밋이 전원 차단으로 취소됐습니다</translation>
    </message>
    <message>
        <source>two relays picked the message before either had marked it as sent</source>
        <translation>발송 완료로 표시되기 전에 두 전달 프로세스가 같은 메시지를 가져갔습니다</translation>
    </message>
    <message>
        <source>the email was sent again</source>
        <translation>이메일이 다시 발송됐습니다</translation>
    </message>
    <message>
        <source>the charge was made again</source>
        <translation>결제가 다시 이루어졌습니다</translation>
    </message>
    <message>
        <source>the job was inserted again</source>
        <translation>작업이 다시 추가됐습니다</translation>
    </message>
    <message>
        <source>it replaced the newer value</source>
        <translation>더 새로운 값을 덮어썼습니다</translation>
    </message>
    <message>
        <source>the redelivery skipped the work</source>
        <translation>재전달 때 처리를 건너뛰었습니다</translation>
    </message>
    <message>
        <source>the retry skipped the work</source>
        <translation>재시도가 처리를 건너뛰었습니다</translation>
    </message>
    <message>
        <source>the email is missing</source>
        <translation>이메일이 빠졌습니다</translation>
    </message>
    <message>
        <source>the charge is missing</source>
        <translation>결제가 빠졌습니다</translation>
    </message>
    <message>
        <source>the job is missing</source>
        <translation>작업이 빠졌습니다</translation>
    </message>
    <message>
        <source>a different payload was processed under the same ID</source>
        <translation>같은 번호로 다른 내용이 처리됐습니다</translation>
    </message>
    <message>
        <source>%1, so %2</source>
        <extracomment>A cause and its consequence. Each is a whole clause.</extracomment>
        <translation>%1. 그래서 %2</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1. 또 %2</translation>
    </message>
    <message>
        <source>the work was repeated</source>
        <translation>처리가 반복됐습니다</translation>
    </message>
    <message>
        <source>the record had been deleted</source>
        <translation>완료 기록이 삭제된 뒤였습니다</translation>
    </message>
    <message>
        <source>the record had expired</source>
        <translation>완료 기록이 만료된 뒤였습니다</translation>
    </message>
</context>
<context>
    <name>Code</name>
    <message>
        <source>Design: %1</source>
        <translation>설계: %1</translation>
    </message>
    <message>
        <source>The experiment</source>
        <translation>실험</translation>
    </message>
    <message>
        <source>Sends the reply (for a queue, the ack). The server then runs its remaining steps.</source>
        <translation>응답을 보낸다(큐에서는 ack). 서버는 이어서 남은 단계를 실행한다.</translation>
    </message>
    <message>
        <source>Loading modules this way works both in CommonJS and in an ES module.</source>
        <translation>모듈을 이렇게 불러오면 CommonJS와 ES 모듈에서 모두 동작한다.</translation>
    </message>
    <message>
        <source>Return the reply for a request already handled.</source>
        <translation>이미 처리한 요청에 대한 응답을 반환한다.</translation>
    </message>
    <message>
        <source>On any error, roll back uncommitted changes.</source>
        <translation>오류가 나면 커밋하지 않은 변경을 롤백한다.</translation>
    </message>
    <message>
        <source>nothing to roll back</source>
        <translation>롤백할 변경이 없다</translation>
    </message>
    <message>
        <source>Reserve the key, or take it over if its %1 s lease has expired.</source>
        <translation>키를 예약한다. 임대 기간 %1초가 끝난 키는 넘겨받는다.</translation>
    </message>
    <message>
        <source>The first attempt never reaches that kill point, because it finds the record that it has just stored.</source>
        <translation>첫 시도는 방금 저장한 완료 기록을 찾게 되므로 이 종료 지점에 도달하지 않습니다.</translation>
    </message>
    <message>
        <source>Kill point, last reply, and (jobs, records) after the kill and after the retry:</source>
        <translation>종료 지점, 마지막 응답, 강제 종료 후와 재시도 후의 (작업, 완료 기록):</translation>
    </message>
    <message>
        <source>Requires only Python 3.8 or later.</source>
        <translation>Python 3.8 이상만 있으면 된다.</translation>
    </message>
    <message>
        <source>Requires Node 22.13 or later, which includes SQLite. On older versions: npm install better-sqlite3</source>
        <translation>SQLite가 내장된 Node 22.13 이상이 필요하다. 이전 버전에서는: npm install better-sqlite3</translation>
    </message>
    <message>
        <source>A worker process handles a request and is killed with SIGKILL between two steps. The client then retries.</source>
        <translation>worker 프로세스가 요청을 처리하다 두 단계 사이에서 SIGKILL로 강제 종료된다. 그 뒤 클라이언트가 재시도한다.</translation>
    </message>
    <message>
        <source>External services: a ROLLBACK on the server cannot undo their effects.</source>
        <translation>외부 서비스: 서버가 ROLLBACK해도 그 효과는 취소되지 않는다.</translation>
    </message>
    <message>
        <source>Kill point: if selected, the worker reports it and waits to be killed.</source>
        <translation>종료 지점: 선택한 지점이면 worker가 도착을 알리고 강제 종료를 기다린다.</translation>
    </message>
    <message>
        <source>The killed server&apos;s in-memory state is lost.</source>
        <translation>강제 종료된 서버의 메모리 상태는 사라진다.</translation>
    </message>
    <message>
        <source>The client gets its reply; only the relay is killed.</source>
        <translation>클라이언트는 응답을 받고, 전달 프로세스만 강제 종료된다.</translation>
    </message>
    <message>
        <source>Advance the clock instead of waiting.</source>
        <translation>기다리지 않고 시계를 앞으로 돌린다.</translation>
    </message>
    <message>
        <source>Reject the update if the value has changed since the version that this request expects.</source>
        <translation>이 요청이 기대하는 버전 이후에 값이 바뀌었으면 거절한다.</translation>
    </message>
    <message>
        <source>The next job ID that no job has and no record refers to.</source>
        <translation>어떤 작업도 쓰지 않고 어떤 완료 기록도 가리키지 않는 다음 작업 번호.</translation>
    </message>
    <message>
        <source>Switch to WAL once, before any worker starts.</source>
        <translation>WAL 모드로는 worker를 시작하기 전에 한 번만 바꿉니다.</translation>
    </message>
</context>
<context>
    <name>CodingHeadline</name>
    <message>
        <source>The test could not run.</source>
        <translation>테스트를 실행하지 못했습니다.</translation>
    </message>
    <message>
        <source>Line %1 has an error.</source>
        <translation>%1번 줄에 오류가 있습니다.</translation>
    </message>
    <message>
        <source>The program cannot be tested yet.</source>
        <translation>아직 프로그램을 테스트할 수 없습니다.</translation>
    </message>
    <message>
        <source>Stage %1 (%2) no longer passes.</source>
        <translation>전에 통과한 %1단계(%2)가 이번에는 실패했습니다.</translation>
    </message>
    <message>
        <source>Stage %1 (%2) must pass first.</source>
        <translation>%1단계(%2)부터 통과해야 합니다.</translation>
    </message>
    <message>
        <source>Checks passed: %1. Runs of your program: %L2.</source>
        <translation>프로그램을 %L2번 실행해 검사 %1개를 통과했습니다.</translation>
    </message>
    <message>
        <source>Some checks could not be decided.</source>
        <translation>일부 검사를 판정하지 못했습니다.</translation>
    </message>
    <message>
        <source>No check failed.</source>
        <translation>실패한 검사가 없습니다.</translation>
    </message>
    <message>
        <source>Stage %1 of %2: %3.</source>
        <translation>%1/%2단계: %3.</translation>
    </message>
    <message>
        <source>The program did not finish.</source>
        <translation>프로그램이 끝나지 않았습니다.</translation>
    </message>
    <message>
        <source>“%1” could not be decided.</source>
        <translation>‘%1’ 단계를 판정하지 못했습니다.</translation>
    </message>
    <message>
        <source>Assignment: %1.</source>
        <translation>과제: %1.</translation>
    </message>
    <message>
        <source>Warm-up for stage %1, with a supplied handler: %2.</source>
        <translation>%1단계 준비(제공된 핸들러): %2.</translation>
    </message>
    <message>
        <source>Passed, with 1 warning.</source>
        <translation>통과했지만 경고가 1개 있습니다.</translation>
    </message>
    <message>
        <source>Passed, with %1 warnings.</source>
        <translation>통과했지만 경고가 %1개 있습니다.</translation>
    </message>
    <message>
        <source>In your last test: %1</source>
        <translation>마지막 테스트 결과: %1</translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>Exit codes: 0 success, 1 a tested program failed or the result differs from --expect, 2 invalid arguments, 3 could not run.</source>
        <translation>종료 코드: 0 성공, 1 테스트한 프로그램이 실패했거나 결과가 --expect와 다름, 2 잘못된 인수, 3 실행할 수 없음.</translation>
    </message>
    <message>
        <source>start writing your own request handler</source>
        <translation>요청 핸들러의 시작 코드를 만듭니다</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>예:</translation>
    </message>
    <message>
        <source>Run an experiment:</source>
        <translation>실험하기:</translation>
    </message>
    <message>
        <source>Find failures:</source>
        <translation>실패 찾기:</translation>
    </message>
    <message>
        <source>Test your own code:</source>
        <translation>내 코드 테스트하기:</translation>
    </message>
    <message>
        <source>Teach a class:</source>
        <translation>수업하기:</translation>
    </message>
    <message>
        <source>Get help:</source>
        <translation>도움말:</translation>
    </message>
    <message>
        <source>list all commands and designs</source>
        <translation>모든 명령과 설계를 보여 줍니다</translation>
    </message>
    <message>
        <source>List all commands and designs.</source>
        <translation>모든 명령과 설계를 보여 줍니다.</translation>
    </message>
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
        <source>steps</source>
        <translation>단계</translation>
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
        <translation>디스크 내용</translation>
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
        <source>Journal %1, synchronous %2, SQLite %3, transactions: %4; %5. %6</source>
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
        <source>across a checkpoint</source>
        <translation>체크포인트 포함</translation>
    </message>
    <message>
        <source>Kill before every file operation of this step, such as commit.</source>
        <translation>이 단계(예: commit)의 각 파일 연산 직전에 강제 종료합니다.</translation>
    </message>
    <message>
        <source>deadlock</source>
        <translation>교착 상태</translation>
    </message>
    <message>
        <source>shortest</source>
        <translation>최단 순서</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>예</translation>
    </message>
    <message>
        <source>client</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>(jobs, records) %1: %2</source>
        <translation>(작업, 완료 기록) %1: %2</translation>
    </message>
    <message>
        <source>turns</source>
        <translation>차례 수</translation>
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
        <source>charges</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>--%1: “%2” is not a folder</source>
        <translation>--%1: ‘%2’: 폴더가 아닙니다</translation>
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
        <source>How long clients may retry.</source>
        <translation>클라이언트의 재시도 허용 기간.</translation>
    </message>
    <message>
        <source>Records are kept for %1, and clients may retry for %2.</source>
        <translation>완료 기록은 %1 동안 보관하고, 클라이언트는 %2 동안 재시도할 수 있습니다.</translation>
    </message>
    <message>
        <source>list the designs and their steps</source>
        <translation>설계와 그 단계를 보여 줍니다</translation>
    </message>
    <message>
        <source>Retry Lab: when is it safe to retry?</source>
        <translation>Retry Lab: 언제 재시도해도 안전할까요?</translation>
    </message>
    <message>
        <source>list the lessons and exercises</source>
        <translation>수업과 연습 문제를 보여 줍니다</translation>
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
        <source>part %1 of %2: %3</source>
        <translation>검사 %1/%2: %3</translation>
    </message>
    <message>
        <source>requests</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>처리됨 %1</translation>
    </message>
    <message>
        <source>charges %1</source>
        <translation>결제 %1</translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation>HTTP</translation>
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
        <translation>무작위 테스트는 가능한 실행 중 일부만 확인하므로 실패를 놓칠 수 있습니다.</translation>
    </message>
    <message>
        <source>Tests a design at every kill point and in every interleaving of two workers, with and without a kill.</source>
        <translation>설계를 모든 종료 지점과 두 worker의 모든 실행 순서에서 테스트합니다. 실행 순서는 강제 종료가 있는 경우와 없는 경우를 모두 확인합니다.</translation>
    </message>
    <message>
        <source>Test your own program instead of a design, for example “python3 submit.py”. It is called as COMMAND FILE SCOPE RID PAYLOAD and must print NEW n, REPLAY n or PAYLOAD_CONFLICT. The exit code is 1 if a failure is found.</source>
        <translation>설계 대신 직접 만든 프로그램을 테스트합니다. 예: ‘python3 submit.py’. 프로그램은 COMMAND FILE SCOPE RID PAYLOAD 형식으로 호출되며, NEW n, REPLAY n, PAYLOAD_CONFLICT 중 하나를 출력해야 합니다. 실패가 발견되면 종료 코드는 1입니다.</translation>
    </message>
    <message>
        <source>%1 is not a design. To test a program, use: retrylab attack --program %2</source>
        <translation>설계가 아닙니다: %1. 프로그램을 테스트하려면: retrylab attack --program %2</translation>
    </message>
    <message>
        <source>Run with real processes and real files; SQLite %1.</source>
        <translation>실제 프로세스와 파일로 실행했습니다. SQLite %1.</translation>
    </message>
    <message>
        <source>created the folder %1</source>
        <translation>새로 만든 폴더: %1</translation>
    </message>
    <message>
        <source>The retry used request ID %2 instead of %1, so the server treats it as a different request.</source>
        <translation>재시도의 요청 번호(%2)가 첫 시도(%1)와 달라 서버는 별개의 요청으로 처리합니다.</translation>
    </message>
    <message>
        <source>This test used one client and its retries. It does not cover race conditions, which need two concurrent requests.</source>
        <translation>이 테스트는 클라이언트 하나의 요청과 재시도만 다룹니다. 동시 요청 두 개가 있어야 생기는 경쟁 조건은 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>%1: expected %2, got %3</source>
        <translation>%1: 기댓값 %2, 실제 결과 %3</translation>
    </message>
    <message>
        <source>kills: %1 of %2, retries: %3, requests: %4, failures: %5</source>
        <translation>강제 종료 %1/%2, 재시도 %3, 요청 %4, 실패 %5</translation>
    </message>
    <message>
        <source>Kills workers, the relay and services at random while clients retry, and counts the outcomes of the requests.</source>
        <translation>클라이언트가 재시도하는 동안 worker, 전달 프로세스, 외부 서비스를 무작위로 강제 종료하고 요청의 결과를 집계합니다.</translation>
    </message>
    <message>
        <source>Stop after the round that reaches this number of worker kills.</source>
        <translation>worker 강제 종료 횟수가 이 값에 도달하면 그 라운드까지만 실행합니다.</translation>
    </message>
    <message>
        <source>Number of concurrent clients.</source>
        <translation>동시에 요청하는 클라이언트 수.</translation>
    </message>
    <message>
        <source>--%1: expected an integer from %3 to %4, got “%2”</source>
        <translation>--%1: ‘%2’: %3부터 %4까지의 정수여야 합니다</translation>
    </message>
    <message>
        <source>Kills: %1 (%2 between the file operations of a step); service crashes: %3; requests: %4; retries: %5; rounds with real processes and files: %6.</source>
        <translation>강제 종료 %1번(그중 단계 내부의 파일 연산 사이에서 %2번), 외부 서비스 비정상 종료 %3번, 요청 %4건, 재시도 %5번. 실제 프로세스와 파일로 %6라운드 실행했습니다.</translation>
    </message>
    <message>
        <source>%1, shortest counterexample (to reproduce: %2):</source>
        <translation>%1, 가장 짧은 반례(재현 방법: %2):</translation>
    </message>
    <message>
        <source>No failures found.</source>
        <translation>실패가 발견되지 않았습니다.</translation>
    </message>
    <message>
        <source>Schedule notation: %1</source>
        <translation>실행 순서 표기: %1</translation>
    </message>
    <message>
        <source>Exports a design as a standalone program that starts a server, kills it and retries. It needs only the language runtime and SQLite.</source>
        <translation>서버를 시작해 강제 종료하고 재시도하는 독립 실행 프로그램으로 설계를 내보냅니다. 해당 언어의 런타임과 SQLite만 있으면 됩니다.</translation>
    </message>
    <message>
        <source>Use only this kill point: before-STEP, after-STEP or an index starting at 0.</source>
        <translation>이 종료 지점만 사용합니다: before-STEP, after-STEP 또는 0부터 시작하는 인덱스.</translation>
    </message>
    <message>
        <source>Output file.</source>
        <translation>출력 파일.</translation>
    </message>
    <message>
        <source>description</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>Levels 1 to 3 are exercises, from easy to hard. Lessons and tasks have level 0.</source>
        <translation>난이도 1~3은 연습 문제이며 숫자가 클수록 어렵습니다. 수업과 과제는 난이도 0입니다.</translation>
    </message>
    <message>
        <source>%1: shortest solution to “%2”: %3</source>
        <translation>%1: ‘%2’의 가장 짧은 풀이: %3</translation>
    </message>
    <message>
        <source>%1: OK</source>
        <translation>%1: 이상 없음</translation>
    </message>
    <message>
        <source>Files to review (omit --hide-names to list them): %1</source>
        <translation>검토할 파일(--hide-names 없이 실행하면 목록이 나옵니다): %1개</translation>
    </message>
    <message>
        <source>Replace names with numbers.</source>
        <translation>이름 대신 번호를 출력합니다.</translation>
    </message>
    <message>
        <source>Folder from which collect reads the text of your own lessons.</source>
        <translation>collect가 직접 만든 수업의 본문을 읽을 폴더.</translation>
    </message>
    <message>
        <source>open the window (with a lab file or saved runs)</source>
        <translation>창을 엽니다(실험 파일이나 저장한 실행 지정 가능)</translation>
    </message>
    <message>
        <source>kill before COMMIT, after COMMIT, and after committing only the effect</source>
        <translation>COMMIT 전, COMMIT 뒤, 효과만 커밋한 뒤에 강제 종료합니다</translation>
    </message>
    <message>
        <source>NEW, REPLAY, PAYLOAD_CONFLICT, then NEW after deleting records</source>
        <translation>NEW, REPLAY, PAYLOAD_CONFLICT, 완료 기록 삭제 후의 NEW</translation>
    </message>
    <message>
        <source>try every kill point of a design and show each verdict</source>
        <translation>설계의 모든 종료 지점을 테스트하고 각각 판정합니다</translation>
    </message>
    <message>
        <source>send the same request from several clients concurrently</source>
        <translation>여러 클라이언트가 같은 요청을 동시에 보냅니다</translation>
    </message>
    <message>
        <source>try every interleaving of two workers, optionally with kills</source>
        <translation>두 worker의 모든 실행 순서를 테스트합니다(강제 종료 추가 가능)</translation>
    </message>
    <message>
        <source>kill at random thousands of times; show counterexamples</source>
        <translation>무작위로 수천 번 강제 종료하고 반례를 보여 줍니다</translation>
    </message>
    <message>
        <source>retry after the record may have expired</source>
        <translation>완료 기록이 만료되었을 수 있는 시점에 재시도합니다</translation>
    </message>
    <message>
        <source>reconcile payments with records after a kill</source>
        <translation>강제 종료 후 결제와 완료 기록을 대사합니다</translation>
    </message>
    <message>
        <source>export a design as a standalone kill-and-retry program</source>
        <translation>설계를 강제 종료·재시도 실험용 독립 프로그램으로 내보냅니다</translation>
    </message>
    <message>
        <source>simulate a power cut under a documented disk model</source>
        <translation>문서화된 디스크 모델로 전원 차단을 시뮬레이션합니다</translation>
    </message>
    <message>
        <source>run lessons and report any errors in them</source>
        <translation>수업을 실행하고 오류를 보고합니다</translation>
    </message>
    <message>
        <source>summarise the hand-ins of a class in one table</source>
        <translation>학급의 제출물을 표 하나로 집계합니다</translation>
    </message>
    <message>
        <source>create your own lesson from a template, with a guide</source>
        <translation>템플릿으로 새 수업을 만듭니다(안내서 포함)</translation>
    </message>
    <message>
        <source>export a figure of a run for lecture notes</source>
        <translation>실행을 강의 자료용 그림으로 내보냅니다</translation>
    </message>
    <message>
        <source>export runs as a web page to step through on any device</source>
        <translation>실행을 어느 기기에서나 단계별로 보는 웹 페이지로 내보냅니다</translation>
    </message>
    <message>
        <source>show the options of a command</source>
        <translation>명령의 옵션을 보여 줍니다</translation>
    </message>
    <message>
        <source>show the Retry Lab and SQLite versions</source>
        <translation>Retry Lab과 SQLite의 버전을 보여 줍니다</translation>
    </message>
    <message>
        <source>Designs: %1; or a design file saved from the window</source>
        <translation>설계: %1 또는 창에서 저장한 설계 파일</translation>
    </message>
    <message>
        <source>could not start the window program %1</source>
        <translation>창 프로그램을 시작할 수 없습니다: %1</translation>
    </message>
    <message>
        <source>Kills a worker at every kill point of a design and reports what remains in the database.</source>
        <translation>설계의 모든 종료 지점에서 worker를 강제 종료하고 데이터베이스에 남은 내용을 보고합니다.</translation>
    </message>
    <message>
        <source>Handle the retry with a different design.</source>
        <translation>재시도를 다른 설계로 처리합니다.</translation>
    </message>
    <message>
        <source>--inside and --kill cannot be used together</source>
        <translation>--inside와 --kill은 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>--inside: step %1 of %2 does not modify any file</source>
        <translation>--inside: %2 설계의 %1 단계는 파일을 변경하지 않습니다</translation>
    </message>
    <message>
        <source>“%1” is not valid UTF-8</source>
        <translation>올바른 UTF-8이 아닙니다: ‘%1’</translation>
    </message>
    <message>
        <source>Also drop, duplicate and delay requests and replies.</source>
        <translation>요청과 응답의 유실, 중복, 지연도 테스트합니다.</translation>
    </message>
    <message>
        <source>Scope of the request ID; identifies the caller.</source>
        <translation>요청 번호의 scope. 호출자를 식별합니다.</translation>
    </message>
    <message>
        <source>Request ID (idempotency key).</source>
        <translation>요청 번호(rid, 멱등성 키).</translation>
    </message>
    <message>
        <source>Request payload.</source>
        <translation>요청 내용(payload).</translation>
    </message>
    <message>
        <source>Expected final job and record counts, such as 1,1. The exit code is 1 if any run differs.</source>
        <translation>기대하는 최종 작업 수와 완료 기록 수(예: 1,1). 결과가 다른 실행이 있으면 종료 코드는 1입니다.</translation>
    </message>
    <message>
        <source>Make the email service deduplicate messages by ID.</source>
        <translation>메일 서비스가 메시지 번호로 중복을 제거합니다.</translation>
    </message>
    <message>
        <source>Keep the lab files in this folder for inspection with sqlite3.</source>
        <translation>sqlite3로 살펴볼 수 있도록 실험 파일을 이 폴더에 남깁니다.</translation>
    </message>
    <message>
        <source>Maximum number of attempts per request.</source>
        <translation>요청당 최대 시도 횟수.</translation>
    </message>
    <message>
        <source>Client timeout, in milliseconds on the lab clock.</source>
        <translation>클라이언트의 타임아웃(실험 시계 기준, 밀리초).</translation>
    </message>
    <message>
        <source>Backoff before the second attempt; doubles with each retry.</source>
        <translation>두 번째 시도 전의 백오프. 재시도할 때마다 두 배가 됩니다.</translation>
    </message>
    <message>
        <source>Jitter: maximum random reduction of the backoff, in percent.</source>
        <translation>지터: 백오프를 무작위로 줄이는 최대 비율(퍼센트).</translation>
    </message>
    <message>
        <source>How long a worker waits for a lock before it returns BUSY.</source>
        <translation>worker가 BUSY를 반환하기 전에 잠금을 기다리는 시간.</translation>
    </message>
    <message>
        <source>Number of relays that process the outbox concurrently.</source>
        <translation>아웃박스를 동시에 처리하는 전달 프로세스 수.</translation>
    </message>
    <message>
        <source>Network delay of each client&apos;s very first attempt.</source>
        <translation>각 클라이언트의 첫 시도에 적용할 네트워크 지연.</translation>
    </message>
    <message>
        <source>--expect: invalid value “%1”; expected JOBS,RECORDS, such as 1,1</source>
        <translation>--expect: 잘못된 값 ‘%1’. 1,1처럼 ‘작업 수,완료 기록 수’ 형식이어야 합니다</translation>
    </message>
    <message>
        <source>Output file, with the extension .html.</source>
        <translation>출력 파일. 확장자는 .html이어야 합니다.</translation>
    </message>
    <message>
        <source>Exports runs as a self-contained web page in English and Korean. Step through them as in the window, even on a phone.</source>
        <translation>실행을 영어와 한국어를 지원하는 단일 파일 웹 페이지로 내보냅니다. 휴대전화에서도 창에서처럼 한 단계씩 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>page requires -o FILE, with the extension .html</source>
        <translation>page에는 -o FILE이 필요하며, 확장자는 .html이어야 합니다</translation>
    </message>
    <message>
        <source>Shows the possible outcomes of a power cut during a few transactions. %1</source>
        <translation>트랜잭션 몇 개를 실행하다 전원이 끊기면 어떤 결과가 가능한지 보여 줍니다. %1</translation>
    </message>
    <message>
        <source>WAL only: run a checkpoint after this many transactions.</source>
        <translation>WAL 전용: 트랜잭션을 이 수만큼 실행한 뒤 체크포인트를 수행합니다.</translation>
    </message>
    <message>
        <source>When to cut the power: all, ackN (just after the Nth acknowledgement), or a number of file operations.</source>
        <translation>전원 차단 시점: all, ackN(N번째 응답 직후) 또는 파일 연산 수.</translation>
    </message>
    <message>
        <source>If a cut has more disk states than this, test a sample of about this size.</source>
        <translation>차단 시점의 디스크 상태가 이 수보다 많으면 대략 이 크기의 표본만 테스트합니다.</translation>
    </message>
    <message>
        <source>Random seed for the sample.</source>
        <translation>표본 추출의 난수 시드.</translation>
    </message>
    <message>
        <source>Save the example in row N as a lab file in the folder DIR, for further experiments.</source>
        <translation>후속 실험에 쓸 수 있도록 N행의 예를 DIR 폴더에 실험 파일로 저장합니다.</translation>
    </message>
    <message>
        <source>Only print a numbered list of the file operations.</source>
        <translation>번호를 붙인 파일 연산 목록만 출력합니다.</translation>
    </message>
    <message>
        <source>Measure every journal mode and synchronous level instead.</source>
        <translation>모든 저널 모드와 synchronous 수준을 측정해 표로 보여 줍니다.</translation>
    </message>
    <message>
        <source>Output folder for --keep-state.</source>
        <translation>--keep-state의 출력 폴더.</translation>
    </message>
    <message>
        <source>--%1: expected a number from %3 to %4, got “%2”</source>
        <translation>--%1: ‘%2’: %3부터 %4까지의 수여야 합니다</translation>
    </message>
    <message>
        <source>--checkpoint requires --journal WAL</source>
        <translation>--checkpoint에는 --journal WAL이 필요합니다</translation>
    </message>
    <message>
        <source>--keep-state takes a row number and a folder</source>
        <translation>--keep-state에는 행 번호와 폴더가 필요합니다</translation>
    </message>
    <message>
        <source>--cut: invalid value “%1”; expected all, ack1 to ack%2, or 0 to %3</source>
        <translation>--cut: 잘못된 값 ‘%1’. all, ack1~ack%2, 0~%3 중 하나여야 합니다</translation>
    </message>
    <message>
        <source>--keep-state: no such row; the last row is %1</source>
        <translation>--keep-state: 없는 행입니다. 마지막 행은 %1행입니다</translation>
    </message>
    <message>
        <source>Saved row %1 to %2.</source>
        <translation>%1행의 상태를 저장했습니다: %2</translation>
    </message>
    <message>
        <source>runs: %1 done, at least %2 to go</source>
        <translation>%1번 실행함, 적어도 %2번 남음</translation>
    </message>
    <message>
        <source>Kills a worker that is processing a payment, compares the payment service&apos;s charges with the records, and fixes the differences.</source>
        <translation>결제를 처리 중인 worker를 강제 종료한 뒤, 결제 서비스의 내역과 완료 기록을 대조해 차이를 바로잡습니다(대사).</translation>
    </message>
    <message>
        <source>event</source>
        <translation>이벤트</translation>
    </message>
    <message>
        <source>after reconciliation</source>
        <translation>대사 뒤</translation>
    </message>
    <message>
        <source>after reconciling again</source>
        <translation>한 번 더 대사한 뒤</translation>
    </message>
    <message>
        <source>A request is processed but its reply is lost, and the client retries after the given delay. Time passes only on the lab clock, so there is no real wait.</source>
        <translation>요청은 처리되지만 응답이 유실되고, 클라이언트가 지정한 시간 뒤에 재시도합니다. 시간은 실험 시계에서만 흐르므로 실제로 기다리지는 않습니다.</translation>
    </message>
    <message>
        <source>Retention period for records, such as 90s, 15m, 1h or 7d.</source>
        <translation>완료 기록의 보관 기간. 예: 90s, 15m, 1h, 7d.</translation>
    </message>
    <message>
        <source>When the client retries; can be repeated. Default: just before the record expires, when it expires, and at the end of the retry window.</source>
        <translation>클라이언트의 재시도 시각. 여러 번 지정할 수 있습니다. 기본값: 완료 기록의 만료 직전, 만료 시점, 재시도 허용 기간의 끝.</translation>
    </message>
    <message>
        <source>“%1” is not a valid duration; use a value such as 90s, 15m, 1h or 7d, up to 100 years</source>
        <translation>‘%1’: 올바른 기간이 아닙니다. 예: 90s, 15m, 1h, 7d(최대 100년)</translation>
    </message>
    <message>
        <source>Every retry within the retry window finds its record.</source>
        <translation>재시도 허용 기간 안의 재시도는 모두 완료 기록을 찾습니다.</translation>
    </message>
    <message>
        <source>The record expires after %1. A later retry creates a duplicate job.</source>
        <translation>완료 기록은 %1 뒤에 만료됩니다. 그 뒤에 재시도하면 작업이 중복됩니다.</translation>
    </message>
    <message>
        <source>the folder for “%1” does not exist</source>
        <translation>‘%1’ 파일을 저장할 폴더가 없습니다</translation>
    </message>
    <message>
        <source>Runs saved. To view them: retrylab %1</source>
        <translation>실행을 저장했습니다. 다시 보려면: retrylab %1</translation>
    </message>
    <message>
        <source>Web page saved. Open it in a browser: %1</source>
        <translation>웹 페이지를 저장했습니다. 브라우저에서 열어 보세요: %1</translation>
    </message>
    <message>
        <source>Interleavings: %1, workers: %2, runs with real processes and files: %3; journal %4, SQLite %5.</source>
        <translation>worker %2개의 실행 순서 %1가지. 실제 프로세스와 파일로 %3번 실행했습니다. 저널 %4, SQLite %5.</translation>
    </message>
    <message>
        <source>Incomplete. Interleavings so far: %1, workers: %2, runs: %3; journal %4, SQLite %5.</source>
        <translation>미완료: 지금까지 worker %2개의 실행 순서 %1가지, 실행 %3번. 저널 %4, SQLite %5.</translation>
    </message>
    <message>
        <source>Interleavings that reach the same state are merged, which gives the same result in fewer runs (distinct states: %1). Use --all to run each one separately.</source>
        <translation>같은 상태에 도달한 실행 순서는 병합하므로 더 적은 실행으로 같은 결과를 얻습니다(서로 다른 상태: %1가지). 각각 따로 실행하려면 --all을 지정하세요.</translation>
    </message>
    <message>
        <source>Shortest failing schedule: %1</source>
        <translation>실패하는 가장 짧은 실행 순서: %1</translation>
    </message>
    <message>
        <source>No interleaving breaks the design.</source>
        <translation>어떤 실행 순서에서도 실패하지 않습니다.</translation>
    </message>
    <message>
        <source>attempts</source>
        <translation>시도 횟수</translation>
    </message>
    <message>
        <source>Also kill one worker at every point of every interleaving.</source>
        <translation>각 실행 순서의 모든 지점에서 worker 하나를 강제 종료하는 경우도 테스트합니다.</translation>
    </message>
    <message>
        <source>Run each interleaving separately, even if it reaches a state already seen.</source>
        <translation>이미 탐색한 상태에 도달하더라도 실행 순서를 각각 따로 실행합니다.</translation>
    </message>
    <message>
        <source>Order in which workers run, such as “1 2 2 1”. After that, the one that has waited longest runs next. Notation: %1</source>
        <translation>worker의 실행 순서. 예: ‘1 2 2 1’. 그 뒤에는 가장 오래 기다린 worker부터 실행합니다. 표기: %1</translation>
    </message>
    <message>
        <source>Tries every interleaving of workers that handle the same request.</source>
        <translation>같은 요청을 처리하는 worker들의 모든 실행 순서를 테스트합니다.</translation>
    </message>
    <message>
        <source>Stop after this many runs and show the results so far.</source>
        <translation>실행 횟수가 이 값에 도달하면 중단하고 그때까지의 결과를 보여 줍니다.</translation>
    </message>
    <message>
        <source>--messages tests a single client and cannot be used with --workers</source>
        <translation>--messages는 클라이언트 하나만 테스트하므로 --workers와 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>Number of requests handled concurrently.</source>
        <translation>동시에 처리하는 요청 수.</translation>
    </message>
    <message>
        <source>Give each client its own scope, so that their requests are distinct.</source>
        <translation>클라이언트마다 다른 scope를 부여해 요청을 서로 구별합니다.</translation>
    </message>
    <message>
        <source>Number of clients (default: the number of workers).</source>
        <translation>클라이언트 수(기본값: worker 수).</translation>
    </message>
    <message>
        <source>Number of requests that each client sends in sequence.</source>
        <translation>클라이언트마다 차례로 보내는 요청 수.</translation>
    </message>
    <message>
        <source>--schedule: “%1” is not a valid schedule; example: 1 2 2 1</source>
        <translation>--schedule: 올바른 실행 순서 표기가 아닙니다: ‘%1’. 예: 1 2 2 1</translation>
    </message>
    <message>
        <source>HTTP status codes follow the IETF draft “The Idempotency-Key HTTP Header Field”. A request without an idempotency key gets 400.</source>
        <translation>HTTP 상태 코드는 IETF 초안 “The Idempotency-Key HTTP Header Field”를 따릅니다. 멱등성 키가 없는 요청은 400을 받습니다.</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>같은 요청 재시도</translation>
    </message>
    <message>
        <source>same ID, different payload</source>
        <translation>같은 번호, 다른 내용</translation>
    </message>
    <message>
        <source>records deleted</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>retry after deletion</source>
        <translation>기록 삭제 후 재시도</translation>
    </message>
    <message>
        <source>%1; expected one of: %2</source>
        <translation>%1. 사용할 수 있는 값: %2</translation>
    </message>
    <message>
        <source>--kill: “%1” is not a kill point of %2</source>
        <translation>--kill: ‘%1’ 종료 지점이 %2 설계에 없습니다</translation>
    </message>
    <message>
        <source>--inside: “%1” is not a step of %2</source>
        <translation>--inside: ‘%1’ 단계가 %2 설계에 없습니다</translation>
    </message>
    <message>
        <source>then acknowledged</source>
        <translation>직후 응답</translation>
    </message>
    <message>
        <source>%1, undetected by SQLite</source>
        <translation>%1(SQLite 미감지)</translation>
    </message>
    <message>
        <source>fsyncs per commit</source>
        <translation>커밋당 fsync</translation>
    </message>
    <message>
        <source>directory fsyncs</source>
        <translation>디렉터리 fsync(별도)</translation>
    </message>
    <message>
        <source>commit (ms)</source>
        <translation>커밋(ms)</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>disk states tested</source>
        <translation>테스트한 디스크 상태</translation>
    </message>
    <message>
        <source>upper bound</source>
        <translation>상한</translation>
    </message>
    <message>
        <source>SQLite %1; two transactions, with a power cut at any point. Commit times were just measured on the disk that holds %2. %3</source>
        <translation>SQLite %1. 트랜잭션 두 개를 실행하는 동안 모든 시점에서 전원을 차단했습니다. 커밋 시간은 %2 폴더가 있는 디스크에서 방금 측정했습니다. %3</translation>
    </message>
    <message>
        <source>attempt</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>emails</source>
        <translation>메일</translation>
    </message>
    <message>
        <source>fault</source>
        <translation>장애</translation>
    </message>
    <message>
        <source>cases</source>
        <translation>경우의 수</translation>
    </message>
    <message>
        <source>first seen (kills)</source>
        <translation>첫 발생(종료 횟수)</translation>
    </message>
    <message>
        <source>shortest schedule</source>
        <translation>가장 짧은 실행 순서</translation>
    </message>
    <message>
        <source>got BUSY</source>
        <translation>BUSY 응답</translation>
    </message>
    <message>
        <source>interleavings</source>
        <translation>실행 순서 수</translation>
    </message>
    <message>
        <source>emails %1</source>
        <translation>메일 %1</translation>
    </message>
    <message>
        <source>The record expires after %1. A later retry is rejected, so the client must check the outcome some other way.</source>
        <translation>완료 기록은 %1 뒤에 만료됩니다. 그 뒤의 재시도는 거절되므로 클라이언트는 다른 방법으로 결과를 확인해야 합니다.</translation>
    </message>
    <message>
        <source>(jobs, records); journal %1, synchronous %2, SQLite %3. Only the worker process was killed, not the machine, so the outcome is the same at every synchronous level.</source>
        <translation>(작업, 완료 기록). 저널 %1, synchronous %2, SQLite %3. 컴퓨터는 그대로 두고 worker 프로세스만 강제 종료했으므로 synchronous 수준과 관계없이 결과가 같습니다.</translation>
    </message>
    <message>
        <source>runs: %1 of %2</source>
        <translation>실행 %1/%2</translation>
    </message>
    <message>
        <source>%1: code writes only Python (.py) or JavaScript (.js); change the extension or use --language</source>
        <translation>%1: code 명령은 Python(.py)과 JavaScript(.js)만 만듭니다. 확장자를 바꾸거나 --language를 지정하세요</translation>
    </message>
    <message>
        <source>A built-in design (see retrylab designs), a design file, or - for standard input.</source>
        <translation>내장 설계(retrylab designs 참고) 또는 설계 파일. -를 쓰면 표준 입력에서 읽습니다.</translation>
    </message>
    <message>
        <source>Use - for standard output.</source>
        <translation>-를 쓰면 표준 출력으로 내보냅니다.</translation>
    </message>
    <message>
        <source>Output format. JSON and CSV field names are stable; prose may change.</source>
        <translation>출력 형식. JSON과 CSV의 필드 이름은 바뀌지 않지만 설명 문장은 바뀔 수 있습니다.</translation>
    </message>
    <message>
        <source>Include process IDs and measured times, which vary between runs.</source>
        <translation>실행마다 달라지는 프로세스 ID와 측정 시간을 포함합니다.</translation>
    </message>
    <message>
        <source>SQLite&apos;s journal mode.</source>
        <translation>SQLite의 저널 모드.</translation>
    </message>
    <message>
        <source>SQLite&apos;s synchronous level.</source>
        <translation>SQLite의 synchronous 수준.</translation>
    </message>
    <message>
        <source>Random seed; the same seed gives the same result.</source>
        <translation>난수 시드. 시드가 같으면 결과도 같습니다.</translation>
    </message>
    <message>
        <source>How the client sends a retry: unchanged, with a new request ID, with an upper-case ID, or with reordered JSON fields.</source>
        <translation>클라이언트가 재시도를 보내는 방식: 그대로, 새 요청 번호로, 번호를 대문자로 바꿔서, JSON 필드 순서를 바꿔서.</translation>
    </message>
    <message>
        <source>Initial design: a built-in design or a design file.</source>
        <translation>초기 설계: 내장 설계 또는 설계 파일.</translation>
    </message>
    <message>
        <source>Colour theme.</source>
        <translation>색 테마.</translation>
    </message>
    <message>
        <source>A folder containing your own lessons.</source>
        <translation>직접 만든 수업이 들어 있는 폴더.</translation>
    </message>
    <message>
        <source>Run the experiment, save a screenshot of the window and exit.</source>
        <translation>실험을 실행하고 창의 스크린샷을 저장한 뒤 종료합니다.</translation>
    </message>
    <message>
        <source>Size of the screenshot.</source>
        <translation>스크린샷 크기.</translation>
    </message>
    <message>
        <source>Show the version.</source>
        <translation>버전을 보여 줍니다.</translation>
    </message>
    <message>
        <source>Run only this case.</source>
        <translation>이 경우만 실행합니다.</translation>
    </message>
    <message>
        <source>A payment design.</source>
        <translation>결제하는 설계.</translation>
    </message>
    <message>
        <source>run one experiment</source>
        <translation>실험 하나를 실행합니다</translation>
    </message>
    <message>
        <source>How to handle a request whose record has expired.</source>
        <translation>완료 기록이 만료된 요청을 처리하는 방법.</translation>
    </message>
    <message>
        <source>Number of clients that send the same request concurrently, each to its own worker.</source>
        <translation>같은 요청을 동시에 보내는 클라이언트 수. 저마다 다른 worker가 처리합니다.</translation>
    </message>
    <message>
        <source>Programming language.</source>
        <translation>프로그래밍 언어.</translation>
    </message>
    <message>
        <source>The file to create.</source>
        <translation>만들 파일.</translation>
    </message>
    <message>
        <source>Number of transactions.</source>
        <translation>트랜잭션 수.</translation>
    </message>
    <message>
        <source>list the file operations of the transactions</source>
        <translation>트랜잭션의 파일 연산을 보여 줍니다</translation>
    </message>
    <message>
        <source>compare all journal modes and synchronous levels</source>
        <translation>모든 저널 모드와 synchronous 수준을 비교합니다</translation>
    </message>
    <message>
        <source>Programming language. Default: inferred from the extension of FILE, otherwise Python.</source>
        <translation>프로그래밍 언어. 지정하지 않으면 FILE의 확장자를 따르고, 확장자로 알 수 없으면 Python입니다.</translation>
    </message>
    <message>
        <source>A lesson folder or a folder of lessons (default: the built-in lessons).</source>
        <translation>수업 폴더 또는 여러 수업이 든 폴더(기본값: 내장 수업).</translation>
    </message>
    <message>
        <source>What the rows of the table are.</source>
        <translation>표의 행에 나열할 대상.</translation>
    </message>
    <message>
        <source>list, create or check lessons, or collect hand-ins</source>
        <translation>수업을 나열하거나 만들거나 검사하고, 제출물을 모읍니다</translation>
    </message>
    <message>
        <source>The folder to create.</source>
        <translation>만들 폴더.</translation>
    </message>
    <message>
        <source>A folder or zip file of hand-ins.</source>
        <translation>제출물이 든 폴더나 zip 파일.</translation>
    </message>
    <message>
        <source>A file of saved runs, or one of the subcommands.</source>
        <translation>실행을 저장한 파일 또는 하위 명령.</translation>
    </message>
    <message>
        <source>Output file, with the extension .png, .pdf or .svg.</source>
        <translation>출력 파일. 확장자는 .png, .pdf, .svg 중 하나여야 합니다.</translation>
    </message>
    <message>
        <source>Image format. Default: the extension of FILE, or SVG for standard output.</source>
        <translation>그림 형식. 지정하지 않으면 FILE의 확장자를 따르고, 표준 출력에는 SVG를 씁니다.</translation>
    </message>
    <message>
        <source>Colour theme; print is greyscale.</source>
        <translation>색 테마. print는 회색조입니다.</translation>
    </message>
    <message>
        <source>PNG resolution as a multiple of 96 dpi.</source>
        <translation>PNG 해상도(96 dpi의 배수).</translation>
    </message>
    <message>
        <source>Parts to include, separated by commas.</source>
        <translation>그림에 넣을 부분(쉼표로 구분).</translation>
    </message>
    <message>
        <source>The title; may be empty.</source>
        <translation>제목. 비워도 됩니다.</translation>
    </message>
    <message>
        <source>The caption; may be empty.</source>
        <translation>그림 아래의 설명. 비워도 됩니다.</translation>
    </message>
    <message>
        <source>The design to compare it with.</source>
        <translation>비교할 설계.</translation>
    </message>
    <message>
        <source>Which of the saved runs to draw.</source>
        <translation>저장한 실행 가운데 몇 번째를 그릴지 지정합니다.</translation>
    </message>
    <message>
        <source>draw the three cases of run kill-points</source>
        <translation>run kill-points의 세 가지 경우를 그립니다</translation>
    </message>
    <message>
        <source>draw every kill point of a design</source>
        <translation>설계의 모든 종료 지점을 그립니다</translation>
    </message>
    <message>
        <source>The kill point to illustrate.</source>
        <translation>실행 과정을 그릴 종료 지점.</translation>
    </message>
    <message>
        <source>draw the kill points of two designs</source>
        <translation>두 설계의 종료 지점을 그립니다</translation>
    </message>
    <message>
        <source>draw the shortest failing interleaving</source>
        <translation>문제가 드러나는 가장 짧은 실행 순서를 그립니다</translation>
    </message>
    <message>
        <source>draw a retry after the record has expired</source>
        <translation>완료 기록이 만료된 뒤의 재시도를 그립니다</translation>
    </message>
    <message>
        <source>draw the data at risk in a power cut</source>
        <translation>전원 차단으로 잃을 수 있는 데이터를 그립니다</translation>
    </message>
    <message>
        <source>export the runs of %1 as a web page</source>
        <translation>%1 명령의 실행을 웹 페이지로 저장합니다</translation>
    </message>
    <message>
        <source>The command to describe.</source>
        <translation>설명을 볼 명령.</translation>
    </message>
    <message>
        <source>Language of the output.</source>
        <translation>출력 언어.</translation>
    </message>
    <message>
        <source>Show the help for the command.</source>
        <translation>명령의 도움말을 보여 줍니다.</translation>
    </message>
    <message>
        <source>One of: %1.</source>
        <translation>쓸 수 있는 값: %1.</translation>
    </message>
    <message>
        <source>For example: %1.</source>
        <translation>예: %1.</translation>
    </message>
    <message>
        <source>Minimum: %1.</source>
        <translation>최솟값: %1.</translation>
    </message>
    <message>
        <source>Range: %1 to %2.</source>
        <translation>범위: %1~%2.</translation>
    </message>
    <message>
        <source>Default: %1.</source>
        <translation>기본값: %1.</translation>
    </message>
    <message>
        <source>Usage: retrylab %1</source>
        <translation>사용법: retrylab %1</translation>
    </message>
    <message>
        <source>Commands:</source>
        <translation>명령:</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>옵션:</translation>
    </message>
    <message>
        <source>Shared options:</source>
        <translation>공통 옵션:</translation>
    </message>
    <message>
        <source>Example:</source>
        <translation>예:</translation>
    </message>
    <message>
        <source>unknown option “%1”</source>
        <translation>‘%1’ 옵션은 없습니다</translation>
    </message>
    <message>
        <source>expected one of: %1</source>
        <translation>쓸 수 있는 값: %1</translation>
    </message>
    <message>
        <source>%1 requires %2</source>
        <translation>%1에 필요한 인수가 없습니다: %2</translation>
    </message>
    <message>
        <source>unknown command “%1”</source>
        <translation>‘%1’ 명령은 없습니다</translation>
    </message>
    <message>
        <source>%1 does not support %2</source>
        <translation>%1 명령에는 %2 옵션을 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>see retrylab %1</source>
        <translation>참고: retrylab %1</translation>
    </message>
    <message>
        <source>%1 does not take a value</source>
        <translation>%1 옵션에는 값을 지정할 수 없습니다</translation>
    </message>
    <message>
        <source>unexpected argument “%1”</source>
        <translation>필요 없는 인수입니다: ‘%1’</translation>
    </message>
    <message>
        <source>put quotes around a value that contains spaces</source>
        <translation>공백이 든 값은 따옴표로 묶으세요</translation>
    </message>
    <message>
        <source>--%1: invalid value “%2”</source>
        <translation>--%1: ‘%2’ 값은 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>unknown design “%1”</source>
        <translation>‘%1’ 설계는 없습니다</translation>
    </message>
    <message>
        <source>only one file can go to standard output</source>
        <translation>표준 출력으로는 파일 하나만 내보낼 수 있습니다</translation>
    </message>
    <message>
        <source>warning: --%1 has no effect on %2</source>
        <translation>경고: --%1 옵션은 %2에 영향을 주지 않습니다</translation>
    </message>
    <message>
        <source>cuts: %1 of %2, disk states: %L3</source>
        <translation>차단 시점 %1/%2, 디스크 상태 %L3개</translation>
    </message>
    <message>
        <source>settings measured: %1 of %2</source>
        <translation>측정한 설정 %1/%2</translation>
    </message>
    <message>
        <source>running for %1 s</source>
        <translation>%1초째 실행 중</translation>
    </message>
    <message>
        <source>%1 was not written, because there is no run to save.</source>
        <translation>저장할 실행이 없어 %1 파일을 만들지 않았습니다.</translation>
    </message>
    <message>
        <source>did you mean “%1”?</source>
        <translation>혹시 ‘%1’인가요?</translation>
    </message>
    <message>
        <source>These kill points were not reached, so nothing was killed: %1.</source>
        <translation>다음 종료 지점에는 도달하지 않아 강제 종료가 없었습니다: %1.</translation>
    </message>
    <message>
        <source>How the external service fails: down for the whole run, or a crash on its first call.</source>
        <translation>외부 서비스의 장애: 실행 내내 중단되거나, 첫 호출에서 비정상 종료됩니다.</translation>
    </message>
    <message>
        <source>The external service was down in every run, so delivery was not tested.</source>
        <translation>모든 실행에서 외부 서비스가 중단된 상태였으므로 전달 과정은 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>Here “once” only means that the email is waiting in the outbox.</source>
        <translation>여기서 ‘한 번’은 메일이 아웃박스에서 대기 중이라는 뜻일 뿐입니다.</translation>
    </message>
    <message>
        <source>Size: a page (160 mm wide), a 16:9 slide or a printed column (85 mm wide).</source>
        <translation>크기: 페이지(너비 160 mm), 16:9 슬라이드 또는 인쇄물의 한 단(너비 85 mm).</translation>
    </message>
    <message>
        <source>Width in millimetres. Default: that of the preset.</source>
        <translation>너비(mm). 기본값: 프리셋의 너비.</translation>
    </message>
    <message>
        <source>Disk states were sampled at these kill points, so other outcomes may exist: %1.</source>
        <translation>다음 종료 지점은 디스크 상태를 표본으로 검사했으므로 다른 결과도 있을 수 있습니다: %1.</translation>
    </message>
    <message>
        <source>Simulate a power cut instead of a kill.</source>
        <translation>강제 종료 대신 전원 차단을 시뮬레이션합니다.</translation>
    </message>
    <message>
        <source>Simulate a power cut instead of a kill, and show each distinct outcome, worst first.</source>
        <translation>강제 종료 대신 전원 차단을 시뮬레이션하고, 서로 다른 결과를 나쁜 것부터 보여 줍니다.</translation>
    </message>
    <message>
        <source>Also simulate power cuts. Data that was written but not synced may be lost.</source>
        <translation>전원 차단도 시뮬레이션합니다. 쓰기만 하고 동기화하지 않은 데이터는 유실될 수 있습니다.</translation>
    </message>
    <message>
        <source>draw the verdict at each kill point and synchronous level</source>
        <translation>종료 지점과 synchronous 수준별 판정을 그립니다</translation>
    </message>
    <message>
        <source>after the restart</source>
        <translation>재시작 직후</translation>
    </message>
    <message>
        <source>(jobs, records); journal %1, synchronous %2, SQLite %3. The power cut is simulated with a disk model. These are possible outcomes, not probabilities. A client that got its reply before the cut does not retry.</source>
        <translation>(작업, 완료 기록), 저널 %1, synchronous %2, SQLite %3. 전원 차단은 디스크 모델로 시뮬레이션했습니다. 가능한 결과를 나열한 것이며 확률이 아닙니다. 차단 전에 응답을 받은 클라이언트는 재시도하지 않습니다.</translation>
    </message>
    <message>
        <source>A file of saved runs. Default: the supplied lecture.</source>
        <translation>저장한 실행 파일. 기본값: 기본 제공 강의.</translation>
    </message>
    <message>
        <source>Image format of the figures.</source>
        <translation>그림의 이미지 형식.</translation>
    </message>
    <message>
        <source>Colour theme of slides and figures.</source>
        <translation>슬라이드와 그림의 색 테마.</translation>
    </message>
    <message>
        <source>cannot tell what to export from the name “%1”; use --as</source>
        <translation>“%1” 이름만으로는 무엇을 내보낼지 알 수 없습니다. --as를 지정하세요</translation>
    </message>
    <message>
        <source>%1: decisions needed: at least %2; random plays won: %3 of %4</source>
        <translation>%1: 필요한 개입: 최소 %2번, 무작위 플레이 성공: %4번 중 %3번</translation>
    </message>
    <message>
        <source>Write a program without deduplication, for homework.</source>
        <translation>과제용으로, 중복 제거가 없는 프로그램을 만듭니다.</translation>
    </message>
    <message>
        <source>Seed for the random histories.</source>
        <translation>무작위 실행 이력에 쓸 시드입니다.</translation>
    </message>
    <message>
        <source>write a correct program, or a starter for homework</source>
        <translation>올바른 예제 프로그램이나 과제용 시작 코드를 만듭니다</translation>
    </message>
    <message>
        <source>test your own program with retries, crashes and races</source>
        <translation>직접 만든 프로그램을 재시도, 비정상 종료, 경쟁 조건으로 테스트합니다</translation>
    </message>
    <message>
        <source>warning: %1 also contains figures that are not part of this export, and they were kept: %2</source>
        <translation>경고: %1에 이번 내보내기에 속하지 않는 그림이 있으며, 그대로 두었습니다: %2</translation>
    </message>
    <message>
        <source>Counterexample: %1</source>
        <translation>반례: %1</translation>
    </message>
    <message>
        <source>Opens the window. Any option that sets up the experiment replaces the saved settings; the design is then one-commit, with no kill, unless you specify otherwise.</source>
        <translation>창을 엽니다. 실험을 설정하는 옵션을 하나라도 주면 저장된 설정을 대신합니다. 이때 따로 지정하지 않으면 설계는 one-commit이고 강제 종료는 없습니다.</translation>
    </message>
    <message>
        <source>Initial kill point, or none.</source>
        <translation>초기 종료 지점. 강제 종료하지 않으려면 none.</translation>
    </message>
    <message>
        <source>Number of clients, each with its own request.</source>
        <translation>클라이언트 수. 각자 자기 요청을 보냅니다.</translation>
    </message>
    <message>
        <source>The kill point: before-STEP, after-STEP, an index starting at 0, or none.</source>
        <translation>종료 지점: before-STEP, after-STEP, 0부터 시작하는 번호 또는 none.</translation>
    </message>
    <message>
        <source>try every kill and interleaving; show a short counterexample</source>
        <translation>모든 강제 종료와 실행 순서를 테스트해 짧은 반례를 보여 줍니다</translation>
    </message>
    <message>
        <source>before reconciliation</source>
        <translation>대사 전</translation>
    </message>
    <message>
        <source>send requests continuously, with kills or a power cut</source>
        <translation>강제 종료나 전원 차단 속에서 요청을 계속 보냅니다</translation>
    </message>
    <message>
        <source>Each client sends its next request when it has finished the last one. Prints how many requests took effect once, were duplicated or were lost. The same options and seed give the same counts.</source>
        <translation>각 클라이언트가 요청 하나를 마치면 다음 요청을 보냅니다. 한 번 처리된 요청, 중복된 요청, 유실된 요청의 수를 출력합니다. 옵션과 시드가 같으면 결과도 같습니다.</translation>
    </message>
    <message>
        <source>Total number of requests.</source>
        <translation>전체 요청 수입니다.</translation>
    </message>
    <message>
        <source>Hit this share of the attempts instead, from 0 to 1. The seed decides which.</source>
        <translation>대신 전체 시도 중 이 비율(0~1)에 적용합니다. 어느 시도인지는 시드가 정합니다.</translation>
    </message>
    <message>
        <source>Hit only the first attempt of this request.</source>
        <translation>이 요청의 첫 시도에만 적용합니다.</translation>
    </message>
    <message>
        <source>Simulate a power cut after this many acknowledged requests. The clients then finish their retries, and the run ends.</source>
        <translation>성공 응답 수가 이 값에 이르면 전원 차단을 시뮬레이션합니다. 클라이언트가 재시도를 마치면 실행이 끝납니다.</translation>
    </message>
    <message>
        <source>--kill-rate and --kill-request cannot be used together</source>
        <translation>--kill-rate와 --kill-request는 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>--kill-rate: invalid value “%1”; expected a number from 0 to 1, such as 0.2</source>
        <translation>--kill-rate: 잘못된 값 “%1”. 0.2처럼 0에서 1 사이의 수를 지정하세요</translation>
    </message>
    <message>
        <source>--%1 must not exceed --requests (%2)</source>
        <translation>--%1 값은 --requests(%2)보다 클 수 없습니다</translation>
    </message>
    <message>
        <source>requests: %1 of %2</source>
        <translation>요청: %1/%2</translation>
    </message>
    <message>
        <source>The row shows the worst outcome found.</source>
        <translation>이 행은 찾아낸 결과 중 가장 나쁜 것입니다.</translation>
    </message>
    <message>
        <source>warning: the power was not cut, because fewer than %1 requests were acknowledged</source>
        <translation>경고: 성공 응답을 받은 요청이 %1건보다 적어 전원을 차단하지 않았습니다</translation>
    </message>
    <message>
        <source>Folder for the feedback pages.</source>
        <translation>피드백 페이지를 저장할 폴더.</translation>
    </message>
    <message>
        <source>The command for a language other than Python, such as “node {}”. It runs in a private copy of the student’s folder, and {} stands for the main file.</source>
        <translation>Python 이외의 언어를 실행할 명령(예: ‘node {}’). 학생 폴더의 전용 복사본에서 실행되며, {}는 메인 파일을 뜻합니다.</translation>
    </message>
    <message>
        <source>A command that compiles each submission first, such as “cc -o submit {} -lsqlite3”.</source>
        <translation>각 제출물을 먼저 컴파일할 명령(예: ‘cc -o submit {} -lsqlite3’).</translation>
    </message>
    <message>
        <source>The name of the main file, if a student submitted several.</source>
        <translation>학생이 파일을 여러 개 제출했을 때 실행할 메인 파일의 이름.</translation>
    </message>
    <message>
        <source>Start CSV output with a UTF-8 byte-order mark, for Excel.</source>
        <translation>Excel에서 열 수 있도록 CSV 출력 앞에 UTF-8 바이트 순서 표시(BOM)를 붙입니다.</translation>
    </message>
    <message>
        <source>test the programs of a class and write feedback pages</source>
        <translation>학급의 프로그램을 채점하고 피드백 페이지를 만듭니다</translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation>경고: %1</translation>
    </message>
    <message>
        <source>grading %1 of %2: %3</source>
        <translation>채점 중(%1/%2): %3</translation>
    </message>
    <message>
        <source>--bom requires --format csv</source>
        <translation>--bom은 --format csv와 함께 사용해야 합니다</translation>
    </message>
    <message>
        <source>Output file, or a folder for figures or notes.</source>
        <translation>출력 파일. 그림과 노트는 폴더를 지정합니다.</translation>
    </message>
    <message>
        <source>step %1 is a text slide; choose a run with --run</source>
        <translation>%1번은 텍스트 슬라이드입니다. --run으로 실행을 고르세요</translation>
    </message>
    <message>
        <source>warning: a text of step %1 was cut off after %L2 characters</source>
        <translation>경고: %1번의 글이 %L2자에서 잘렸습니다</translation>
    </message>
    <message>
        <source>the lecture has only text slides, so there are no figures</source>
        <translation>강의에 텍스트 슬라이드만 있어 내보낼 그림이 없습니다</translation>
    </message>
    <message>
        <source>The kill point, or anywhere for a seeded random one in each attempt and relay pass. By default it hits every first attempt.</source>
        <translation>종료 지점. anywhere를 지정하면 시도와 전달 회차마다 시드에 따라 무작위로 고릅니다. 기본적으로 모든 첫 시도에 적용됩니다.</translation>
    </message>
    <message>
        <source>there is not enough memory to finish the command</source>
        <translation>메모리가 부족하여 명령을 마칠 수 없습니다</translation>
    </message>
    <message>
        <source>To finish, grade a folder with these students: %1</source>
        <translation>마저 채점하려면 다음 학생만 모은 폴더를 채점하세요: %1</translation>
    </message>
    <message>
        <source>Built-in designs or design files. The default is every built-in design.</source>
        <translation>내장 설계 또는 설계 파일. 생략하면 모든 내장 설계를 탐색합니다.</translation>
    </message>
    <message>
        <source>show which faults each design survives</source>
        <translation>설계마다 어떤 장애를 견디는지 보여 줍니다</translation>
    </message>
    <message>
        <source>Searches each design under a kill, a race, a reused ID, a power cut and expired keys. Each result is holds, fails or incomplete. For a single design, it also prints what each search covered.</source>
        <translation>강제 종료, 경쟁, 번호 재사용, 전원 차단, 키 만료에 대해 각 설계를 탐색합니다. 결과는 holds(견딤), fails(실패), incomplete(미완료) 중 하나입니다. 설계를 하나만 지정하면 각 탐색의 범위도 출력합니다.</translation>
    </message>
    <message>
        <source>cells decided: %1 of %2</source>
        <translation>판정한 칸: %2개 중 %1개</translation>
    </message>
    <message>
        <source>test a Python file as the course does</source>
        <translation>학습 과정과 같은 방식으로 Python 파일을 테스트합니다</translation>
    </message>
    <message>
        <source>The file to test.</source>
        <translation>테스트할 파일.</translation>
    </message>
    <message>
        <source>The assignment. Default: the one whose service the file calls or whose name it has, or else handler.</source>
        <translation>과제. 기본값은 파일이 호출하는 서비스나 파일 이름으로 판단하며, 알 수 없으면 handler입니다.</translation>
    </message>
    <message>
        <source>the assignment %1 is Python only, so --command and --build do not apply</source>
        <translation>%1 과제는 Python 전용이므로 --command와 --build를 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>testing with --assignment %1</source>
        <translation>--assignment %1 옵션으로 테스트합니다</translation>
    </message>
    <message>
        <source>wrote %1</source>
        <translation>만든 파일: %1</translation>
    </message>
    <message>
        <source>A folder or zip file of students’ programs or hand-ins, or one student’s file.</source>
        <translation>학생들의 프로그램이나 제출 파일이 든 폴더나 zip 파일, 또는 한 학생의 파일.</translation>
    </message>
    <message>
        <source>Moodle’s grading worksheet or Canvas’s gradebook export. A copy with the scores is written to gradebook.csv in the feedback folder.</source>
        <translation>Moodle의 채점 워크시트나 Canvas에서 내보낸 성적부. 점수를 채운 사본을 피드백 폴더의 gradebook.csv에 저장합니다.</translation>
    </message>
    <message>
        <source>The column of the gradebook to fill in, if it has several.</source>
        <translation>성적부에 점수 열이 여러 개일 때 채울 열.</translation>
    </message>
    <message>
        <source>the gradebook has no column “%1” for scores; use one of these:</source>
        <translation>성적부에 ‘%1’ 점수 열이 없습니다. 다음 중 하나를 지정하세요:</translation>
    </message>
    <message>
        <source>which column of the gradebook gets the scores? Add one of these:</source>
        <translation>성적부의 어느 열에 점수를 넣을까요? 다음 중 하나를 추가하세요:</translation>
    </message>
    <message>
        <source>no program was found in %1</source>
        <translation>%1에서 프로그램을 찾지 못했습니다</translation>
    </message>
    <message>
        <source>for another assignment, use --assignment</source>
        <translation>다른 과제는 --assignment로 지정하세요</translation>
    </message>
    <message>
        <source>for languages other than Python, use --command</source>
        <translation>Python이 아닌 언어는 --command로 지정하세요</translation>
    </message>
    <message>
        <source>Submissions with a score or comment from the window: %1</source>
        <translation>창에서 입력한 점수나 의견을 반영한 제출물: %1개</translation>
    </message>
    <message>
        <source>use either --strict-durability or --lenient-durability</source>
        <translation>--strict-durability와 --lenient-durability는 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>--column requires --gradebook</source>
        <translation>--column에는 --gradebook이 필요합니다</translation>
    </message>
    <message>
        <source>export a lecture as slides, a handout, a worksheet, figures or a web page</source>
        <translation>강의를 슬라이드, 유인물, 학습지, 그림 또는 웹 페이지로 내보냅니다</translation>
    </message>
    <message>
        <source>Exports a lecture. Slides are 16:9, with a question and an answer for each run. A worksheet NAME.pdf gets its answer key in NAME-answers.pdf. PowerPoint and Word files need Pandoc. Notes are a folder with notes.md for slides, handout.md for a document, and their figures.</source>
        <translation>강의를 내보냅니다. 슬라이드는 16:9이며 실행마다 질문과 답이 한 장씩 나옵니다. 학습지 NAME.pdf의 정답지는 NAME-answers.pdf에 저장됩니다. PowerPoint와 Word 파일을 만들려면 Pandoc이 필요합니다. 노트는 슬라이드용 notes.md, 문서용 handout.md와 그림이 든 폴더입니다.</translation>
    </message>
    <message>
        <source>What to export. Default: slides for .pdf, powerpoint for .pptx, word for .docx, page for .html, runs for .retrylab, and figures for a name without an extension.</source>
        <translation>내보낼 종류. 기본값: .pdf는 slides, .pptx는 powerpoint, .docx는 word, .html은 page, .retrylab은 runs, 확장자가 없으면 figures.</translation>
    </message>
    <message>
        <source>To upload the copy to %1:</source>
        <translation>사본을 %1에 올리는 방법:</translation>
    </message>
    <message>
        <source>Results could not be saved for the window, which will have to grade again. %1</source>
        <translation>결과를 저장하지 못했으므로 창에서는 다시 채점해야 합니다. %1</translation>
    </message>
    <message>
        <source>The email had no message ID, so the receiver could not deduplicate it.</source>
        <translation>메일에 메시지 번호가 없어 받는 쪽이 중복을 제거할 수 없었습니다.</translation>
    </message>
    <message>
        <source>To review them, open this class in the window (Course › Class results, or Class results from a zip file). Then fill in the gradebook there, and use that copy instead.</source>
        <translation>검토하려면 창에서 이 학급을 여세요(‘학습 과정 › 학급 결과’ 또는 ‘zip 파일에서 학급 결과 보기’). 그런 다음 창에서 성적부를 다시 채우고 그 사본을 쓰세요.</translation>
    </message>
    <message>
        <source>Search again, and replace the cached results.</source>
        <translation>다시 탐색해서 캐시에 저장된 결과를 바꿉니다.</translation>
    </message>
    <message>
        <source>An assignment, or the HTTP example.</source>
        <translation>과제 또는 HTTP 예제.</translation>
    </message>
    <message>
        <source>write an assignment’s starter, or the HTTP example</source>
        <translation>과제의 시작 코드나 HTTP 예제를 만듭니다</translation>
    </message>
    <message>
        <source>Writes the Python starter of an assignment, with the task at the top. For outbox, payment and client, it also writes services.py next to it, for use in plain Python. For http, it writes an idempotent web service that uses Flask and PostgreSQL. No existing file is replaced.</source>
        <translation>과제의 Python 시작 코드를 만들고 맨 위에 과제 설명을 넣습니다. outbox, payment, client 과제에서는 Python만으로 실행해 볼 수 있도록 services.py도 같은 폴더에 만듭니다. http를 지정하면 Flask와 PostgreSQL을 쓰는 멱등한 웹 서비스를 만듭니다. 기존 파일은 덮어쓰지 않습니다.</translation>
    </message>
    <message>
        <source>kill a worker in three ways, and retry</source>
        <translation>worker를 세 가지 방식으로 강제 종료한 뒤 재시도합니다</translation>
    </message>
    <message>
        <source>see which faults a design survives</source>
        <translation>설계가 어떤 장애를 견디는지 봅니다</translation>
    </message>
    <message>
        <source>How the program is followed. “portable” never uses seccomp, as on Windows; “seccomp” uses it for Python too.</source>
        <translation>프로그램을 추적하는 방법입니다. “portable”은 Windows에서처럼 seccomp를 쓰지 않고, “seccomp”는 Python에도 seccomp를 씁니다.</translation>
    </message>
    <message>
        <source>Runs all checks of an assignment on a Python file, and supplies the module services. The formats and exit codes are those of attack --program: 1 if a failure is found, 2 if the file or Python is missing, and 3 if the test cannot run.</source>
        <translation>Python 파일에 과제의 모든 검사를 실행하며, services 모듈은 직접 제공합니다. 출력 형식과 종료 코드는 attack --program과 같습니다. 실패를 찾으면 1, 파일이나 Python이 없으면 2, 테스트를 실행할 수 없으면 3입니다.</translation>
    </message>
    <message>
        <source>A lab file, saved runs or a class download. A missing lab file is created.</source>
        <translation>실험 파일, 저장한 실행 기록 또는 학급의 제출물 묶음. 실험 파일이 없으면 새로 만듭니다.</translation>
    </message>
    <message>
        <source>Save the runs in the table to this file, for step-by-step replay in the window. Use the extension .html to save a web page.</source>
        <translation>표의 실행을 이 파일에 저장합니다. 창에서 한 단계씩 재생할 수 있습니다. 확장자가 .html이면 웹 페이지로 저장합니다.</translation>
    </message>
    <message>
        <source>Require every acknowledged job to survive a power cut. This is the default.</source>
        <translation>성공으로 응답한 작업은 전원이 차단되어도 모두 남아야 통과합니다. 기본값입니다.</translation>
    </message>
    <message>
        <source>Accept SQLite’s defaults, with which a power cut can undo the last commit.</source>
        <translation>전원 차단으로 마지막 커밋이 취소될 수 있는 SQLite의 기본 설정도 인정합니다.</translation>
    </message>
    <message>
        <source>Simulate power cuts. This is the default.</source>
        <translation>전원 차단을 시뮬레이션합니다. 기본값입니다.</translation>
    </message>
    <message>
        <source>Let the program change any of your files.</source>
        <translation>프로그램이 사용자의 어떤 파일이든 바꿀 수 있게 합니다.</translation>
    </message>
    <message>
        <source>Score the outbox, payment or client by the fraction of its task’s rules that it meets. This is the default for a new class.</source>
        <translation>아웃박스, 결제, 클라이언트의 점수를 과제의 규칙 중 충족한 비율로 매깁니다. 새 학급의 기본값입니다.</translation>
    </message>
    <message>
        <source>Score the outbox, payment or client as 0 or 1.</source>
        <translation>아웃박스, 결제, 클라이언트의 점수를 0 또는 1로 매깁니다.</translation>
    </message>
    <message>
        <source>Run the programs with your permissions and environment variables. They can then read, change and delete your files.</source>
        <translation>프로그램을 사용자의 권한과 환경 변수로 실행합니다. 프로그램이 사용자의 파일을 읽거나 바꾸거나 삭제할 수 있습니다.</translation>
    </message>
    <message>
        <source>Replace files in the feedback folder that belong to other work.</source>
        <translation>피드백 폴더에 있는 다른 과제나 학급의 파일, 직접 고친 파일도 덮어씁니다.</translation>
    </message>
    <message>
        <source>Tests each student’s program with all checks of the assignment. Prints one row per student and writes a feedback page for each. The exit code is 0 whatever the scores, 1 if no program is found, 2 for a usage error, and 3 if a problem on this computer prevented a grade.</source>
        <translation>각 학생의 프로그램에 과제의 모든 검사를 실행합니다. 학생마다 한 행을 출력하고 피드백 페이지를 만듭니다. 종료 코드는 점수와 관계없이 0이며, 프로그램이 없으면 1, 사용법이 틀리면 2, 이 컴퓨터의 문제로 채점하지 못한 학생이 있으면 3입니다.</translation>
    </message>
    <message>
        <source>This class keeps the settings of its saved results: %1</source>
        <translation>이 학급에는 저장된 결과의 설정을 그대로 적용합니다: %1</translation>
    </message>
    <message>
        <source>use either --partial-credit or --no-partial-credit</source>
        <translation>--partial-credit과 --no-partial-credit 중 하나만 지정하세요</translation>
    </message>
    <message>
        <source>Choose another folder with --output, or add --force to replace files there.</source>
        <translation>--output으로 다른 폴더를 고르거나, 이 폴더의 파일을 덮어쓰려면 --force를 지정하세요.</translation>
    </message>
    <message>
        <source>Nothing was run. If you trust them, or this is a virtual machine, add --unconfined.</source>
        <translation>아무것도 실행하지 않았습니다. 믿을 수 있는 프로그램이거나 가상 머신이라면 --unconfined를 지정하세요.</translation>
    </message>
    <message>
        <source>Nothing was written, because the output would replace %1. Choose another name, or use --force.</source>
        <translation>%1 파일을 덮어쓰게 되므로 아무것도 저장하지 않았습니다. 다른 이름을 고르거나 --force를 지정하세요.</translation>
    </message>
    <message>
        <source>Replace existing programs, lecture files, Office and Markdown files, and files whose names you did not type.</source>
        <translation>이미 있는 프로그램, 강의 파일, Office 및 Markdown 파일과, 이름을 직접 입력하지 않은 파일도 덮어씁니다.</translation>
    </message>
    <message>
        <source>The assignment. Default: the one that most programs are written for.</source>
        <translation>과제. 기본값은 가장 많은 프로그램이 해당하는 과제입니다.</translation>
    </message>
    <message>
        <source>Exit once the window is drawn, to measure its start-up time.</source>
        <translation>시작 시간을 잴 수 있도록 창을 그린 직후 종료합니다.</translation>
    </message>
    <message>
        <source>The encoding of file names that are not UTF-8.</source>
        <translation>UTF-8이 아닌 파일 이름의 인코딩입니다.</translation>
    </message>
    <message>
        <source>the file names in this download are not UTF-8. Add the option that shows them correctly:</source>
        <translation>내려받은 파일의 이름이 UTF-8이 아닙니다. 이름이 올바르게 보이는 옵션을 추가하세요:</translation>
    </message>
    <message>
        <source>Lose the reply instead of killing the worker.</source>
        <translation>worker를 강제 종료하는 대신 응답을 유실시킵니다.</translation>
    </message>
    <message>
        <source>--lost-reply and --%1 cannot be used together</source>
        <translation>--lost-reply와 --%1 옵션은 함께 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>--%1 requires --kill POINT or --lost-reply</source>
        <translation>--%1 옵션에는 --kill POINT나 --lost-reply가 필요합니다</translation>
    </message>
    <message>
        <source>(jobs, records); journal %1, synchronous %2, SQLite %3. Nothing crashed.</source>
        <translation>(작업, 완료 기록). 저널 %1, synchronous %2, SQLite %3. 비정상 종료는 없었습니다.</translation>
    </message>
    <message>
        <source>figures drawn: %1</source>
        <translation>그림 %1개 완료</translation>
    </message>
</context>
<context>
    <name>CommitFrame</name>
    <message>
        <source>The worker calls COMMIT.</source>
        <translation>worker가 COMMIT을 호출합니다.</translation>
    </message>
    <message>
        <source>A page is a block of the file.</source>
        <translation>페이지는 파일을 이루는 블록입니다.</translation>
    </message>
    <message>
        <source>Step %1: %2.</source>
        <translation>%1단계: %2</translation>
    </message>
</context>
<context>
    <name>CommitScene</name>
    <message>
        <source>mark</source>
        <translation>유효 표시</translation>
    </message>
    <message>
        <source>schema</source>
        <translation>스키마</translation>
    </message>
    <message>
        <source>index</source>
        <translation>인덱스</translation>
    </message>
    <message>
        <source>old</source>
        <translation>이전 내용</translation>
    </message>
    <message>
        <source>valid</source>
        <translation>있음</translation>
    </message>
    <message>
        <source>new</source>
        <translation>새 내용</translation>
    </message>
    <message>
        <source>torn</source>
        <translation>찢어짐</translation>
    </message>
    <message>
        <source>maybe</source>
        <translation>불확실</translation>
    </message>
    <message>
        <source>wiped by the cut</source>
        <translation>전원이 끊기면 사라짐</translation>
    </message>
    <message>
        <source>partial</source>
        <translation>쓰는 중</translation>
    </message>
    <message>
        <source>written, but not synced</source>
        <translation>썼지만 fsync하지 않음</translation>
    </message>
    <message>
        <source>no unsynced pages</source>
        <translation>fsync를 기다리는 페이지 없음</translation>
    </message>
    <message>
        <source>deleted, but the directory is not synced</source>
        <translation>삭제했지만 디스크에 확정되지 않음</translation>
    </message>
    <message>
        <source>cleared, but not synced</source>
        <translation>비웠지만 fsync하지 않음</translation>
    </message>
    <message>
        <source>created, but the directory is not synced</source>
        <translation>만들었지만 디스크에 확정되지 않음</translation>
    </message>
    <message>
        <source>no such file</source>
        <translation>파일 없음</translation>
    </message>
    <message>
        <source>the journal is still there</source>
        <translation>저널이 아직 남아 있음</translation>
    </message>
    <message>
        <source>may still be there</source>
        <translation>아직 남아 있을 수 있음</translation>
    </message>
    <message>
        <source>may not exist yet</source>
        <translation>파일이 아직 없을 수 있음</translation>
    </message>
    <message>
        <source>no pages</source>
        <translation>페이지 없음</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>디스크</translation>
    </message>
    <message>
        <source>survives the cut</source>
        <translation>전원이 끊겨도 남음</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>누락</translation>
    </message>
    <message>
        <source>The write-ahead log (WAL) collects new pages, and a checkpoint copies them to the database.</source>
        <translation>새 페이지는 WAL(미리 쓰기 로그)에 쌓이고, 체크포인트가 이를 데이터베이스로 복사합니다.</translation>
    </message>
    <message>
        <source>The journal holds the old pages, so that an unfinished commit can be undone.</source>
        <translation>저널은 끝나지 않은 커밋을 되돌릴 수 있도록 이전 페이지를 보관합니다.</translation>
    </message>
    <message>
        <source>Only after fsync is a write certain to be on the disk.</source>
        <translation>쓴 내용은 fsync가 끝나야 디스크에 있다고 확신할 수 있습니다.</translation>
    </message>
    <message>
        <source>OS page cache</source>
        <translation>OS 페이지 캐시</translation>
    </message>
    <message>
        <source>Deleting it completes the commit.</source>
        <translation>저널을 삭제하면 커밋이 끝납니다.</translation>
    </message>
</context>
<context>
    <name>CommitText</name>
    <message>
        <source>delete the journal</source>
        <translation>저널 삭제</translation>
    </message>
    <message>
        <source>truncate the journal</source>
        <translation>저널 비우기</translation>
    </message>
    <message>
        <source>clear the journal’s mark</source>
        <translation>저널의 유효 표시 지우기</translation>
    </message>
    <message>
        <source>Only part of the checkpoint reached the database, and the WAL is incomplete too.</source>
        <translation>체크포인트가 데이터베이스에 일부만 반영되었고, WAL도 불완전합니다.</translation>
    </message>
    <message>
        <source>Only part of the new pages reached the database, and no complete journal can undo them.</source>
        <translation>새 페이지가 데이터베이스에 일부만 반영되었는데, 이를 되돌릴 온전한 저널이 없습니다.</translation>
    </message>
    <message>
        <source>The journal is marked as valid but is incomplete, so the rollback damages the database.</source>
        <translation>저널이 불완전한데도 유효하다고 표시되어 있어서, 롤백이 데이터베이스를 손상시킵니다.</translation>
    </message>
    <message>
        <source>The WAL lacks part or all of the commit, so SQLite ignores it. The database is intact.</source>
        <translation>WAL에 커밋의 일부 또는 전부가 빠져 있어서 SQLite가 그 커밋을 무시합니다. 데이터베이스는 손상되지 않습니다.</translation>
    </message>
    <message>
        <source>The journal is still on the disk, so SQLite rolls the commit back.</source>
        <translation>저널이 디스크에 남아 있어서 SQLite가 커밋을 롤백합니다.</translation>
    </message>
    <message>
        <source>The new pages had not reached the disk.</source>
        <translation>새 페이지가 디스크에 반영되지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 never calls fsync, so writes arrive in any order, or not at all.</source>
        <translation>%1 수준은 fsync를 전혀 호출하지 않으므로, 쓰기가 임의의 순서로 반영되거나 아예 반영되지 않습니다.</translation>
    </message>
    <message>
        <source>%1 omits the fsync before the mark, so the mark can arrive first.</source>
        <translation>%1 수준은 유효 표시 전의 fsync를 생략하므로, 표시가 페이지보다 먼저 반영될 수 있습니다.</translation>
    </message>
    <message>
        <source>%1 omits the fsync that makes the journal’s removal durable.</source>
        <translation>%1 수준은 저널 제거를 디스크에 확정하는 fsync를 생략합니다.</translation>
    </message>
    <message>
        <source>%1 omits the fsync of the WAL before the reply.</source>
        <translation>%1 수준은 응답 전에 WAL을 fsync하지 않습니다.</translation>
    </message>
    <message>
        <source>Nothing is committed, and the database is intact. The client’s retry creates the job.</source>
        <translation>커밋된 것이 없고 데이터베이스도 온전합니다. 클라이언트가 재시도하면 작업이 만들어집니다.</translation>
    </message>
    <message>
        <source>The commit survives, and the client’s retry gets %1.</source>
        <translation>커밋이 남아 있어서 클라이언트가 재시도하면 %1 응답을 받습니다.</translation>
    </message>
    <message>
        <source>By luck, the OS had already written the commit to the disk.</source>
        <translation>운 좋게도 운영체제가 이미 커밋을 디스크에 반영했습니다.</translation>
    </message>
    <message>
        <source>The commit is on the disk.</source>
        <translation>커밋이 디스크에 있습니다.</translation>
    </message>
    <message>
        <source>The database can be corrupted.</source>
        <translation>데이터베이스가 손상될 수 있습니다.</translation>
    </message>
    <message>
        <source>The client was told “done”, but the job can be lost.</source>
        <translation>“완료” 응답을 받은 작업이 유실될 수 있습니다.</translation>
    </message>
    <message>
        <source>Part of the commit can be lost.</source>
        <translation>커밋의 일부가 유실될 수 있습니다.</translation>
    </message>
    <message>
        <source>copy %1 old pages to the journal</source>
        <translation>이전 페이지 %1개를 저널에 복사</translation>
    </message>
    <message>
        <source>mark the journal as valid</source>
        <translation>저널에 유효 표시 기록</translation>
    </message>
    <message>
        <source>write %1 new pages to the database</source>
        <translation>새 페이지 %1개를 데이터베이스에 쓰기</translation>
    </message>
    <message>
        <source>append %1 new pages to the WAL</source>
        <translation>새 페이지 %1개를 WAL에 추가</translation>
    </message>
    <message>
        <source>reply “done”</source>
        <translation>“완료” 응답</translation>
    </message>
    <message>
        <source>copy %1 pages to the database</source>
        <translation>페이지 %1개를 데이터베이스로 복사</translation>
    </message>
    <message>
        <source>write %L1 bytes to the journal</source>
        <translation>저널에 %L1바이트 쓰기</translation>
    </message>
    <message>
        <source>write %L1 bytes to the WAL</source>
        <translation>WAL에 %L1바이트 쓰기</translation>
    </message>
    <message>
        <source>write %L1 bytes to the database</source>
        <translation>데이터베이스에 %L1바이트 쓰기</translation>
    </message>
    <message>
        <source>before the commit</source>
        <translation>커밋 전</translation>
    </message>
    <message>
        <source>after the reply</source>
        <translation>응답 뒤</translation>
    </message>
    <message>
        <source>after “%1”</source>
        <translation>‘%1’ 뒤</translation>
    </message>
    <message>
        <source>after operation %1 of %2 in “%3”</source>
        <translation>‘%3’의 파일 연산 %2개 중 %1개를 마친 뒤</translation>
    </message>
    <message>
        <source>Simulated power cut %1. %2.</source>
        <translation>%1 전원 차단(시뮬레이션). %2.</translation>
    </message>
    <message>
        <source>This cut does no harm, but another can.</source>
        <translation>이 시점은 괜찮지만, 다른 시점은 위험합니다.</translation>
    </message>
    <message>
        <source>The job is done once, at every cut.</source>
        <translation>어느 시점에 끊겨도 작업은 한 번 처리됩니다.</translation>
    </message>
    <message>
        <source>After a simulated power cut here, one of these</source>
        <translation>여기서 전원 차단을 시뮬레이션하면 나올 수 있는 결과</translation>
    </message>
    <message>
        <source>After a simulated power cut here</source>
        <translation>여기서 전원 차단을 시뮬레이션한 결과</translation>
    </message>
    <message>
        <source>%1 (sampled)</source>
        <translation>%1(표본 검사)</translation>
    </message>
    <message>
        <source>The retry gets %1.</source>
        <translation>재시도하면 %1 응답을 받습니다.</translation>
    </message>
    <message>
        <source>The steps: %1.</source>
        <translation>단계: %1.</translation>
    </message>
    <message>
        <source>SQLite restores the old pages from the journal. The client’s retry creates the job.</source>
        <translation>SQLite가 저널로 이전 페이지를 복원합니다. 클라이언트가 재시도하면 작업이 만들어집니다.</translation>
    </message>
    <message>
        <source>Later, a checkpoint</source>
        <translation>나중에 실행되는 체크포인트</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>fsync the journal’s pages</source>
        <translation>저널 내용 fsync</translation>
    </message>
    <message>
        <source>Puts the pages on the disk before the mark can get there.</source>
        <translation>유효 표시보다 페이지가 먼저 디스크에 기록되게 합니다.</translation>
    </message>
    <message>
        <source>After a restart, SQLite rolls back only if the journal’s header has this mark.</source>
        <translation>재시작한 SQLite는 저널 헤더에 이 표시가 있을 때만 롤백합니다.</translation>
    </message>
    <message>
        <source>Puts the journal on the disk before the database changes.</source>
        <translation>데이터베이스를 고치기 전에 저널을 디스크에 기록합니다.</translation>
    </message>
    <message>
        <source>A new file is certain to exist only after an fsync of its directory.</source>
        <translation>새 파일은 그 파일이 든 디렉터리를 fsync해야 확실히 남습니다.</translation>
    </message>
    <message>
        <source>Overwrites the old pages.</source>
        <translation>이전 페이지를 덮어씁니다.</translation>
    </message>
    <message>
        <source>Puts the new pages on the disk before the journal is removed.</source>
        <translation>저널을 제거하기 전에 새 페이지를 디스크에 기록합니다.</translation>
    </message>
    <message>
        <source>Makes the journal’s removal durable. Without it, the journal can reappear.</source>
        <translation>저널 제거를 디스크에 확정합니다. 이를 생략하면 저널이 되살아날 수 있습니다.</translation>
    </message>
    <message>
        <source>A page is a block of the file. The commit counts only if all of its pages are in the WAL.</source>
        <translation>페이지는 파일을 이루는 블록입니다. 커밋은 그 페이지가 모두 WAL에 있어야 유효합니다.</translation>
    </message>
    <message>
        <source>Puts the commit on the disk before the client is told.</source>
        <translation>클라이언트에 응답하기 전에 커밋을 디스크에 기록합니다.</translation>
    </message>
    <message>
        <source>From here on, the client does not retry.</source>
        <translation>이 응답을 받은 클라이언트는 재시도하지 않습니다.</translation>
    </message>
    <message>
        <source>Puts the WAL on the disk before the database changes.</source>
        <translation>데이터베이스를 고치기 전에 WAL을 디스크에 기록합니다.</translation>
    </message>
    <message>
        <source>Puts the new pages on the disk before the WAL is reused.</source>
        <translation>WAL을 재사용하기 전에 새 페이지를 디스크에 기록합니다.</translation>
    </message>
    <message>
        <source>only %1</source>
        <translation>%1에서만 실행</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>%1부터 실행</translation>
    </message>
    <message>
        <source>Completes the commit. Without a valid journal, SQLite does not roll back.</source>
        <translation>커밋을 마칩니다. 유효한 저널이 없으면 SQLite는 롤백하지 않습니다.</translation>
    </message>
    <message>
        <source>The commit is only partly applied: the job is there, but its record is not.</source>
        <translation>커밋이 일부만 반영되어, 작업은 있지만 완료 기록은 없습니다.</translation>
    </message>
    <message>
        <source>The commit is only partly applied: the record is there, but its job is not.</source>
        <translation>커밋이 일부만 반영되어, 완료 기록은 있지만 작업은 없습니다.</translation>
    </message>
    <message>
        <source>A deletion is durable only after another fsync of the directory, which %1 omits.</source>
        <translation>파일 삭제는 디렉터리를 한 번 더 fsync해야 디스크에 확정되는데, %1 수준은 이를 생략합니다.</translation>
    </message>
    <message>
        <source>The commit is on the disk. Until a checkpoint, SQLite reads its pages from the WAL.</source>
        <translation>커밋이 디스크에 있습니다. 체크포인트 전까지 SQLite는 그 페이지를 WAL에서 읽습니다.</translation>
    </message>
    <message>
        <source>%1: before “%2”</source>
        <translation>%1: ‘%2’ 직전</translation>
    </message>
    <message>
        <source>%1: while appending to the WAL</source>
        <translation>%1: WAL에 덧붙이는 도중</translation>
    </message>
    <message>
        <source>%1: while writing the database</source>
        <translation>%1: 데이터베이스에 쓰는 도중</translation>
    </message>
    <message>
        <source>Saves them so that an unfinished commit can be undone.</source>
        <translation>끝나지 않은 커밋을 되돌릴 수 있도록 보관합니다.</translation>
    </message>
</context>
<context>
    <name>Design</name>
    <message>
        <source>BEGIN IMMEDIATE starts a transaction and acquires the write lock immediately.</source>
        <translation>BEGIN IMMEDIATE: 트랜잭션을 시작하면서 쓰기 잠금을 바로 잡습니다.</translation>
    </message>
    <message>
        <source>BEGIN DEFERRED starts a transaction but acquires no lock until one is needed.</source>
        <translation>BEGIN DEFERRED: 트랜잭션을 시작하되, 필요할 때까지 잠금을 잡지 않습니다.</translation>
    </message>
    <message>
        <source>Looks up the completion record to check whether the request has already been processed.</source>
        <translation>완료 기록을 조회해 이미 처리한 요청인지 확인합니다.</translation>
    </message>
    <message>
        <source>Inserts the job: the effect that must happen exactly once.</source>
        <translation>작업을 삽입합니다. 정확히 한 번 일어나야 하는 효과입니다.</translation>
    </message>
    <message>
        <source>Inserts the job with its idempotency key, which must be unique. If the key already exists, nothing is inserted.</source>
        <translation>작업을 고유한 멱등성 키와 함께 삽입합니다. 키가 이미 있으면 삽입하지 않습니다.</translation>
    </message>
    <message>
        <source>Sets the client’s value. This is idempotent: setting it twice gives the same result.</source>
        <translation>클라이언트의 값을 설정합니다. 두 번 해도 결과가 같은 멱등 연산입니다.</translation>
    </message>
    <message>
        <source>Checks the version: rejects the request if another request has changed the value since the version it is based on.</source>
        <translation>버전을 확인합니다. 이 요청이 기준으로 삼은 버전 이후에 다른 요청이 값을 바꿨다면 거절합니다.</translation>
    </message>
    <message>
        <source>Inserts the completion record so that a retry can find it.</source>
        <translation>재시도가 찾을 수 있도록 완료 기록을 삽입합니다.</translation>
    </message>
    <message>
        <source>Inserts a record with no result to mark the request as in progress, or takes over a record whose lease has expired. If no lookup precedes this step, it also reads any existing record.</source>
        <translation>결과가 없는 기록을 삽입해 요청을 ‘처리 중’으로 표시하거나, 임대 기간이 끝난 기록을 넘겨받습니다. 앞에 확인 단계가 없으면 기존 기록도 여기서 읽습니다.</translation>
    </message>
    <message>
        <source>Stores the result in the reserved record. Fails if another attempt has taken over the key.</source>
        <translation>예약한 기록에 결과를 저장합니다. 다른 시도가 키를 넘겨받았으면 실패합니다.</translation>
    </message>
    <message>
        <source>COMMIT applies all changes since BEGIN atomically: either all take effect or none do.</source>
        <translation>COMMIT: BEGIN 이후의 변경을 원자적으로 반영합니다. 모두 반영되거나 전혀 반영되지 않습니다.</translation>
    </message>
    <message>
        <source>Checks the worker’s memory to see whether it has already processed this request.</source>
        <translation>worker의 메모리를 조회해 이미 처리한 요청인지 확인합니다.</translation>
    </message>
    <message>
        <source>Stores the result in the worker’s memory, which is lost if the worker crashes.</source>
        <translation>결과를 worker의 메모리에 저장합니다. worker가 비정상 종료되면 사라집니다.</translation>
    </message>
    <message>
        <source>Looks up the request ID in a cache, which is independent of the database.</source>
        <translation>데이터베이스와 독립된 캐시에서 요청 번호를 조회합니다.</translation>
    </message>
    <message>
        <source>Stores the request ID in the cache. The cache is external, so ROLLBACK cannot undo this.</source>
        <translation>캐시에 요청 번호를 저장합니다. 캐시는 외부 저장소이므로 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>Rejects a request that was first sent so long ago that its record may have expired.</source>
        <translation>처음 보낸 지 오래되어 완료 기록이 만료되었을 수 있는 요청을 거절합니다.</translation>
    </message>
    <message>
        <source>Inserts the outgoing message into the outbox, in the same database as the job.</source>
        <translation>보낼 메시지를 작업과 같은 데이터베이스의 아웃박스에 저장합니다.</translation>
    </message>
    <message>
        <source>Sends an email through the email service. The service is external, so ROLLBACK cannot undo this.</source>
        <translation>메일 서비스로 메일을 보냅니다. 외부 서비스이므로 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>Creates a charge at the payment service. Without an idempotency key, the service cannot distinguish a retry from a new payment.</source>
        <translation>결제 서비스에 결제를 요청합니다. 멱등성 키가 없으면 서비스는 재시도와 새 결제를 구별하지 못합니다.</translation>
    </message>
    <message>
        <source>Sends the reply to the client.</source>
        <translation>클라이언트에 응답합니다.</translation>
    </message>
    <message>
        <source>The relay selects the oldest message that is not marked as sent.</source>
        <translation>전달 프로세스가 발송 완료로 표시되지 않은 가장 오래된 메시지를 선택합니다.</translation>
    </message>
    <message>
        <source>The relay sends the message and its ID to the email service.</source>
        <translation>전달 프로세스가 메시지와 메시지 번호를 메일 서비스에 보냅니다.</translation>
    </message>
    <message>
        <source>The relay marks the message as sent so that it is not selected again.</source>
        <translation>메시지가 다시 선택되지 않도록 전달 프로세스가 발송 완료로 표시합니다.</translation>
    </message>
    <message>
        <source>look up in memory</source>
        <translation>메모리 확인</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>응답</translation>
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
        <translation>효과와 완료 기록을 단일 COMMIT으로</translation>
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
        <source>record in memory only</source>
        <translation>메모리에만 기록</translation>
    </message>
    <message>
        <source>A design needs an id, a list of steps and recordKey.</source>
        <translation>설계에는 id, 단계 목록, recordKey가 필요합니다.</translation>
    </message>
    <message>
        <source>one COMMIT, deferred BEGIN</source>
        <translation>단일 COMMIT, BEGIN DEFERRED</translation>
    </message>
    <message>
        <source>reserve key</source>
        <translation>키 예약</translation>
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
        <source>check age</source>
        <translation>경과 시간 확인</translation>
    </message>
    <message>
        <source>charge no key</source>
        <translation>키 없는 결제</translation>
    </message>
    <message>
        <source>charge with key</source>
        <translation>키 있는 결제</translation>
    </message>
    <message>
        <source>send message</source>
        <translation>메시지 발송</translation>
    </message>
    <message>
        <source>A design needs a title.</source>
        <translation>설계에는 제목이 필요합니다.</translation>
    </message>
    <message numerus="yes">
        <source>The title is longer than %n characters.</source>
        <translation>
            <numerusform>제목이 %n자를 넘습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>one COMMIT, old requests refused</source>
        <translation>단일 COMMIT, 오래된 요청은 거절</translation>
    </message>
    <message>
        <source>outbox and relay</source>
        <translation>아웃박스와 전달 프로세스</translation>
    </message>
    <message>
        <source>outbox, relay marks first</source>
        <translation>아웃박스, 발송 전에 완료 표시</translation>
    </message>
    <message>
        <source>payment without a key</source>
        <translation>멱등성 키 없는 결제</translation>
    </message>
    <message>
        <source>payment after COMMIT</source>
        <translation>COMMIT 뒤에 결제</translation>
    </message>
    <message>
        <source>claim the key first, one COMMIT</source>
        <translation>키 선점 후 단일 COMMIT</translation>
    </message>
    <message>
        <source>queue with an inbox</source>
        <translation>인박스가 있는 큐</translation>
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
        <source>All in one database</source>
        <translation>단일 데이터베이스</translation>
    </message>
    <message>
        <source>Each leaves something out. Does it matter?</source>
        <translation>저마다 한 가지가 빠져 있습니다. 괜찮을까요?</translation>
    </message>
    <message>
        <source>Late retries</source>
        <translation>늦은 재시도</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>INSERT jobs with key</source>
        <translation>키와 함께 INSERT jobs</translation>
    </message>
    <message>
        <source>check version</source>
        <translation>버전 확인</translation>
    </message>
    <message>
        <source>look up in cache</source>
        <translation>캐시 확인</translation>
    </message>
    <message>
        <source>key stored on the job</source>
        <translation>작업 행에 키를 함께 저장</translation>
    </message>
    <message>
        <source>lookup outside the transaction</source>
        <translation>트랜잭션 밖에서 확인</translation>
    </message>
    <message>
        <source>lookup outside, no primary key</source>
        <translation>밖에서 확인, 기본 키 없음</translation>
    </message>
    <message>
        <source>queue: ack before COMMIT</source>
        <translation>큐: COMMIT 전에 ack</translation>
    </message>
    <message>
        <source>queue: ack after COMMIT</source>
        <translation>큐: COMMIT 뒤에 ack</translation>
    </message>
    <message>
        <source>key in a cache, before COMMIT</source>
        <translation>캐시에 키 저장, COMMIT 전</translation>
    </message>
    <message>
        <source>key in a cache, after COMMIT</source>
        <translation>캐시에 키 저장, COMMIT 뒤</translation>
    </message>
    <message>
        <source>email before COMMIT</source>
        <translation>COMMIT 전에 메일</translation>
    </message>
    <message>
        <source>email after COMMIT</source>
        <translation>COMMIT 뒤에 메일</translation>
    </message>
    <message>
        <source>payment with an idempotency key</source>
        <translation>멱등성 키를 쓰는 결제</translation>
    </message>
    <message>
        <source>set a value with a version check</source>
        <translation>값 설정, 버전 확인</translation>
    </message>
    <message>
        <source>Takes the write lock, looks up the record, and stores the job and the record atomically in one COMMIT.</source>
        <translation>쓰기 잠금을 잡고 완료 기록이 있는지 확인한 뒤, 작업과 완료 기록을 단일 COMMIT으로 원자적으로 저장합니다.</translation>
    </message>
    <message>
        <source>Takes locks only when needed. If a reader tries to write after another worker has started writing, it gets BUSY at once, regardless of the lock wait. It rolls back, and the retry starts over.</source>
        <translation>필요할 때만 잠금을 획득합니다. 다른 worker가 쓰기를 시작한 뒤에 읽기 트랜잭션이 쓰기를 시도하면, 잠금 대기 시간과 관계없이 즉시 BUSY를 받습니다. 트랜잭션은 롤백되고 재시도는 처음부터 시작합니다.</translation>
    </message>
    <message>
        <source>Claims the key with INSERT … ON CONFLICT DO NOTHING, without a lookup first. If the key exists, replies from the record. Key, job and result commit atomically; a key committed separately would be an in-progress key.</source>
        <translation>먼저 확인하지 않고 INSERT … ON CONFLICT DO NOTHING으로 키를 선점합니다. 키가 이미 있으면 완료 기록의 결과로 응답합니다. 키, 작업, 결과는 원자적으로 커밋됩니다. 키만 따로 커밋하면 ‘처리 중’ 키가 됩니다.</translation>
    </message>
    <message>
        <source>Stores the scope and request ID in the job row under a unique constraint, with no separate record. One INSERT stores both job and key.</source>
        <translation>완료 기록을 따로 두지 않고, 작업 행에 scope와 요청 번호를 고유 제약과 함께 저장합니다. INSERT 하나로 작업과 키가 함께 저장됩니다.</translation>
    </message>
    <message>
        <source>Inserts the job but never records the request. Like “add 10 to the balance”, this is not idempotent: every retry repeats the effect.</source>
        <translation>작업만 삽입하고 완료 기록은 남기지 않습니다. ‘잔액에 10 더하기’처럼 멱등하지 않아 재시도할 때마다 효과가 반복됩니다.</translation>
    </message>
    <message>
        <source>Commits the job, then the record. In between, the job has no record.</source>
        <translation>작업을 커밋한 다음 완료 기록을 커밋합니다. 그 사이에는 완료 기록 없이 작업만 있습니다.</translation>
    </message>
    <message>
        <source>Commits the record, then the job. In between, the record refers to a job that does not exist.</source>
        <translation>완료 기록을 커밋한 다음 작업을 커밋합니다. 그 사이에는 완료 기록이 존재하지 않는 작업을 가리킵니다.</translation>
    </message>
    <message>
        <source>Looks up the record before the transaction begins. The primary key is the last line of defence.</source>
        <translation>트랜잭션을 시작하기 전에 완료 기록을 확인합니다. 기본 키가 마지막 안전장치입니다.</translation>
    </message>
    <message>
        <source>Looks up the record before the transaction begins, with no primary key to reject a duplicate record.</source>
        <translation>트랜잭션을 시작하기 전에 완료 기록을 확인합니다. 중복된 완료 기록을 거절할 기본 키가 없습니다.</translation>
    </message>
    <message>
        <source>Stores completed requests in an in-memory dictionary, which is lost when the worker crashes.</source>
        <translation>완료된 요청을 메모리의 딕셔너리에 저장하므로 worker가 비정상 종료되면 기록이 사라집니다.</translation>
    </message>
    <message>
        <source>Commits the key as in progress, then commits the job with the completed record. While the key is in progress, other attempts are told to retry later.</source>
        <translation>키를 ‘처리 중’으로 커밋한 다음, 작업과 완료 기록을 함께 커밋합니다. 키가 ‘처리 중’인 동안 다른 시도는 IN_PROGRESS 응답을 받습니다.</translation>
    </message>
    <message>
        <source>Adds a %1 s lease to the in-progress key. Once it expires, another attempt can take over, and the old holder cannot complete the record (fencing).</source>
        <translation>‘처리 중’ 키에 임대 기간 %1초를 둡니다. 기간이 끝나면 다른 시도가 키를 넘겨받을 수 있고, 이전 시도는 기록을 완료할 수 없습니다(펜싱).</translation>
    </message>
    <message>
        <source>The client is a queue and the reply is the ack. A crash between the ack and COMMIT loses the job, because the queue does not redeliver.</source>
        <translation>클라이언트가 메시지 큐이고, 응답이 확인 응답(ack)입니다. ack와 COMMIT 사이에 비정상 종료되면 큐가 재전달하지 않아 작업이 유실됩니다.</translation>
    </message>
    <message>
        <source>The client is a queue and the reply is the ack. After a crash between COMMIT and the ack, the queue redelivers the message and the duplicate goes undetected.</source>
        <translation>클라이언트가 메시지 큐이고, 응답이 확인 응답(ack)입니다. COMMIT과 ack 사이에 비정상 종료되면 큐가 메시지를 재전달하고, 서버는 중복을 감지하지 못합니다.</translation>
    </message>
    <message>
        <source>Commits each message ID to an inbox together with its job. A redelivered message is acknowledged without being processed again.</source>
        <translation>메시지 번호를 작업과 함께 인박스에 커밋합니다. 재전달된 메시지에는 확인 응답(ack)만 보내고 다시 처리하지 않습니다.</translation>
    </message>
    <message>
        <source>Looks up the key in a cache and stores it there before COMMIT. After a crash in between, the cache refers to a job that does not exist.</source>
        <translation>캐시에서 키를 확인하고 COMMIT 전에 캐시에 저장합니다. 그 사이에 비정상 종료되면 캐시가 존재하지 않는 작업을 가리킵니다.</translation>
    </message>
    <message>
        <source>Looks up the key in a cache and stores it there after COMMIT. After a crash in between, or a cache restart, the job exists but its key is missing.</source>
        <translation>캐시에서 키를 확인하고 COMMIT 뒤에 캐시에 저장합니다. 그 사이에 비정상 종료되거나 캐시가 재시작되면 작업만 있고 키는 없습니다.</translation>
    </message>
    <message>
        <source>Sends the email inside the transaction, before COMMIT. ROLLBACK cannot undo an email.</source>
        <translation>트랜잭션 안에서 COMMIT 전에 메일을 보냅니다. 보낸 메일은 ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>Commits the job and record, then sends the email. After a crash in between, the retry finds the record and sends nothing.</source>
        <translation>작업과 완료 기록을 커밋한 뒤 메일을 보냅니다. 그 사이에 비정상 종료되면 재시도는 완료 기록을 찾고 메일을 보내지 않습니다.</translation>
    </message>
    <message>
        <source>Transactional outbox: commits the message, job and record atomically. A separate relay process sends each message, then marks it as sent.</source>
        <translation>트랜잭션 아웃박스: 메시지, 작업, 완료 기록을 원자적으로 커밋합니다. 별도의 전달 프로세스가 각 메시지를 보낸 다음 발송 완료로 표시합니다.</translation>
    </message>
    <message>
        <source>Uses an outbox, but the relay marks each message as sent before sending it. After a crash in between, it is never sent.</source>
        <translation>아웃박스를 쓰지만 전달 프로세스가 메시지를 보내기 전에 발송 완료로 표시합니다. 그 사이에 비정상 종료되면 메시지가 발송되지 않습니다.</translation>
    </message>
    <message>
        <source>Calls the payment service before COMMIT, with no idempotency key to identify a retry.</source>
        <translation>COMMIT 전에 결제 서비스를 호출합니다. 재시도를 식별할 멱등성 키는 전달하지 않습니다.</translation>
    </message>
    <message>
        <source>Commits the job and record, then calls the payment service. After a crash in between, no charge is ever made.</source>
        <translation>작업과 완료 기록을 커밋한 뒤 결제 서비스를 호출합니다. 그 사이에 비정상 종료되면 결제가 누락됩니다.</translation>
    </message>
    <message>
        <source>Sets one value per client, such as an address. This is idempotent even without a record, but a delayed old request can overwrite a newer value.</source>
        <translation>주소처럼 클라이언트마다 하나뿐인 값을 설정합니다. 완료 기록이 없어도 멱등하지만, 지연된 이전 요청이 새 값을 덮어쓸 수 있습니다.</translation>
    </message>
    <message>
        <source>The effect is a row in the same database.</source>
        <translation>효과가 완료 기록과 같은 데이터베이스의 행입니다.</translation>
    </message>
    <message>
        <source>Cutting corners</source>
        <translation>흔한 편법</translation>
    </message>
    <message>
        <source>Long jobs</source>
        <translation>오래 걸리는 작업</translation>
    </message>
    <message>
        <source>Retries see that the job is in progress.</source>
        <translation>재시도에는 작업이 처리 중임을 알립니다.</translation>
    </message>
    <message>
        <source>A retry may arrive after the record expires.</source>
        <translation>완료 기록이 만료된 뒤에 재시도가 올 수 있습니다.</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>메시지 큐</translation>
    </message>
    <message>
        <source>A message is redelivered until acknowledged.</source>
        <translation>확인 응답(ack)을 받을 때까지 메시지를 재전달합니다.</translation>
    </message>
    <message>
        <source>Caches</source>
        <translation>캐시</translation>
    </message>
    <message>
        <source>The key is kept in a separate store.</source>
        <translation>키를 별도 저장소에 보관합니다.</translation>
    </message>
    <message>
        <source>Email</source>
        <translation>메일</translation>
    </message>
    <message>
        <source>ROLLBACK cannot undo an email.</source>
        <translation>ROLLBACK으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>An external service charges, and may deduplicate.</source>
        <translation>결제는 외부 서비스가 하며, 중복 제거를 지원하기도 합니다.</translation>
    </message>
    <message>
        <source>Setting a value</source>
        <translation>값 설정</translation>
    </message>
    <message>
        <source>Naturally idempotent.</source>
        <translation>연산 자체가 멱등합니다.</translation>
    </message>
    <message>
        <source>store in memory</source>
        <translation>메모리에 저장</translation>
    </message>
    <message>
        <source>store in cache</source>
        <translation>캐시에 저장</translation>
    </message>
    <message>
        <source>send email</source>
        <translation>메일 발송</translation>
    </message>
    <message>
        <source>An outbox and a relay must be used together.</source>
        <translation>아웃박스와 전달 프로세스는 함께 사용해야 합니다.</translation>
    </message>
    <message>
        <source>A relay must select a message first, then send it and mark it, in either order.</source>
        <translation>전달 프로세스는 먼저 메시지를 선택한 뒤 발송과 표시를 해야 합니다. 발송과 표시의 순서는 상관없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>A design can have at most %n steps.</source>
        <translation>
            <numerusform>설계의 단계는 최대 %n개입니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only the relay can use the step “%1”.</source>
        <translation>‘%1’ 단계는 전달 프로세스에서만 쓸 수 있습니다.</translation>
    </message>
    <message>
        <source>A design must have exactly one reply.</source>
        <translation>설계에는 응답 단계가 정확히 하나 있어야 합니다.</translation>
    </message>
    <message>
        <source>A design can store its record only once.</source>
        <translation>완료 기록은 한 번만 저장할 수 있습니다.</translation>
    </message>
    <message>
        <source>Transactions cannot be nested.</source>
        <translation>트랜잭션은 중첩할 수 없습니다.</translation>
    </message>
    <message>
        <source>BEGIN needs a COMMIT after it.</source>
        <translation>BEGIN 뒤에는 COMMIT이 있어야 합니다.</translation>
    </message>
    <message>
        <source>Reserving a key requires a primary key.</source>
        <translation>기본 키가 없으면 키를 예약할 수 없습니다.</translation>
    </message>
    <message>
        <source>Reserve the key and insert the job before completing the record.</source>
        <translation>기록을 완료하기 전에 키를 예약하고 작업을 삽입해야 합니다.</translation>
    </message>
    <message>
        <source>The lease must be a whole number of seconds from 0 to %1.</source>
        <translation>임대 기간은 0에서 %1까지의 정수(초)여야 합니다.</translation>
    </message>
    <message>
        <source>With a lease, the lookup must come before reserving the key.</source>
        <translation>임대를 사용하면 키를 예약하기 전에 완료 기록을 확인해야 합니다.</translation>
    </message>
    <message>
        <source>If the key is stored on the job, a request can have only one job.</source>
        <translation>작업 행에 키를 저장하는 설계에서는 요청마다 작업이 하나여야 합니다.</translation>
    </message>
    <message>
        <source>The maximum age must be a whole number of seconds from 0 to %1.</source>
        <translation>최대 경과 시간은 0에서 %1까지의 정수(초)여야 합니다.</translation>
    </message>
    <message>
        <source>A design can have at most one email and one charge.</source>
        <translation>설계에는 메일과 결제를 각각 하나까지만 넣을 수 있습니다.</translation>
    </message>
    <message>
        <source>Insert the job before its outbox message.</source>
        <translation>아웃박스 메시지보다 작업을 먼저 삽입해야 합니다.</translation>
    </message>
    <message>
        <source>Insert the job before storing its result.</source>
        <translation>결과를 저장하기 전에 작업을 삽입해야 합니다.</translation>
    </message>
    <message>
        <source>“%1” must be a list of steps.</source>
        <translation>‘%1’ 필드는 단계 목록이어야 합니다.</translation>
    </message>
    <message>
        <source>%1, item %2: unknown step “%3”.</source>
        <translation>%1의 %2번 항목: 알 수 없는 단계 ‘%3’.</translation>
    </message>
    <message>
        <source>The title contains a line break or a non-printable character.</source>
        <translation>제목에 줄 바꿈이나 표시할 수 없는 문자가 있습니다.</translation>
    </message>
    <message>
        <source>If there is no record, checks when the request was first sent. A request so old that its record may have expired is rejected rather than processed again.</source>
        <translation>완료 기록이 없으면 요청을 처음 보낸 시각을 확인합니다. 완료 기록이 만료되었을 수 있을 만큼 오래된 요청은 다시 처리하지 않고 거절합니다.</translation>
    </message>
    <message>
        <source>Each request names its predecessor, and is rejected if another request has changed the value since.</source>
        <translation>요청마다 직전 요청의 번호를 지정합니다. 그 뒤에 다른 요청이 값을 바꿨으면 거절합니다.</translation>
    </message>
    <message>
        <source>after %1 (relay)</source>
        <translation>전달 프로세스, %1 뒤</translation>
    </message>
    <message>
        <source>before %1 (relay)</source>
        <translation>전달 프로세스, %1 전</translation>
    </message>
    <message>
        <source>“vocabulary” must be “request-reply” or “queue”.</source>
        <translation>“vocabulary”는 “request-reply” 또는 “queue”여야 합니다.</translation>
    </message>
    <message>
        <source>Passes the scope and request ID to the payment service as an idempotency key, so the service deduplicates retries.</source>
        <translation>scope와 요청 번호를 결제 서비스에 멱등성 키로 전달하므로 서비스가 재시도의 중복을 제거합니다.</translation>
    </message>
    <message>
        <source>Commits the job with an in-progress record, charges with the scope and request ID as the key, then stores the result. A retry resumes where the last attempt stopped.</source>
        <translation>작업을 ‘처리 중’ 기록과 함께 커밋하고, scope와 요청 번호를 키로 삼아 결제한 다음 결과를 저장합니다. 재시도는 이전 시도가 중단된 지점부터 이어서 처리합니다.</translation>
    </message>
    <message>
        <source>Creates a charge with the scope and request ID as the idempotency key, so the payment service deduplicates retries.</source>
        <translation>scope와 요청 번호를 멱등성 키로 넘겨 결제를 요청합니다. 서비스는 이 키로 중복을 제거합니다.</translation>
    </message>
</context>
<context>
    <name>DesignFile</name>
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
        <translation>‘%1’ 필드가 없습니다.</translation>
    </message>
    <message>
        <source>The field “%1” must be %2.</source>
        <translation>‘%1’ 필드의 값이 잘못되었습니다. 필요한 형식: %2.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 cannot run: %2</source>
        <translation>%1: 실행할 수 없습니다. %2</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>문자열</translation>
    </message>
    <message>
        <source>an integer</source>
        <translation>정수</translation>
    </message>
    <message>
        <source>Unknown field “%1”.</source>
        <translation>알 수 없는 필드입니다: ‘%1’.</translation>
    </message>
    <message>
        <source>The file is too large for a design (limit: %1 KiB).</source>
        <translation>설계 파일이 너무 큽니다(한도: %1 KiB).</translation>
    </message>
    <message>
        <source>Invalid JSON on line %1: %2.</source>
        <translation>%1번 줄의 JSON이 올바르지 않습니다: %2.</translation>
    </message>
    <message>
        <source>Not a Retry Lab design: the field “format” must be “%1”.</source>
        <translation>Retry Lab 설계 파일이 아닙니다. ‘format’ 필드에 필요한 값: ‘%1’.</translation>
    </message>
    <message>
        <source>The file was created by a newer Retry Lab (file version %1; supported version: %2).</source>
        <translation>더 새로운 버전의 Retry Lab에서 만든 파일입니다(파일 버전 %1, 지원 버전 %2).</translation>
    </message>
    <message>
        <source>This is a folder, not a file.</source>
        <translation>파일이 아니라 폴더입니다.</translation>
    </message>
    <message>
        <source>This is not a regular file.</source>
        <translation>일반 파일이 아닙니다.</translation>
    </message>
    <message>
        <source>unknown design “%1”; expected one of: %2</source>
        <translation>알 수 없는 설계 ‘%1’. 사용할 수 있는 설계: %2</translation>
    </message>
    <message>
        <source>This is an SQLite database, not a design.</source>
        <translation>설계 파일이 아니라 SQLite 데이터베이스입니다.</translation>
    </message>
    <message>
        <source>This is a file of saved runs, not a design.</source>
        <translation>설계 파일이 아니라 실행을 저장한 파일입니다.</translation>
    </message>
</context>
<context>
    <name>DesignList</name>
    <message>
        <source>My designs</source>
        <translation>직접 만든 설계</translation>
    </message>
</context>
<context>
    <name>DesignSteps</name>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>kill</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>at any point</source>
        <translation>어느 지점에서든</translation>
    </message>
    <message>
        <source>inside the next step</source>
        <translation>다음 단계 도중</translation>
    </message>
    <message>
        <source>request %1</source>
        <translation>%1번 요청</translation>
    </message>
    <message>
        <source>Relay</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>Power cut %1</source>
        <translation>전원 차단, %1</translation>
    </message>
    <message>
        <source>Kill %1</source>
        <translation>강제 종료, %1</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>결과 못 받음</translation>
    </message>
    <message>
        <source>Consumer (a box is one commit)</source>
        <translation>소비자 (상자 = 커밋 1회)</translation>
    </message>
    <message>
        <source>Worker (a box is one commit)</source>
        <translation>worker (상자 = 커밋 1회)</translation>
    </message>
    <message>
        <source>is lost</source>
        <comment>follows the step “reply”</comment>
        <translation>유실</translation>
    </message>
</context>
<context>
    <name>DesignStore</name>
    <message>
        <source>%1 of your designs could not be read. Nothing was deleted: you can repair or remove each file in %2.</source>
        <translation>직접 만든 설계 중 %1개를 읽을 수 없습니다. 삭제된 것은 없으며, %2에서 해당 파일을 고치거나 삭제할 수 있습니다.</translation>
    </message>
    <message>
        <source>Your designs have not been saved.</source>
        <translation>직접 만든 설계가 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>another program is using it</source>
        <translation>다른 프로그램이 사용 중입니다</translation>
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
        <source>%1 cannot be created.</source>
        <translation>만들 수 없습니다: %1</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>The output could not be written.</source>
        <translation>결과를 출력하지 못했습니다.</translation>
    </message>
    <message>
        <source>%1 was replaced by another file while it was open. Open it again.</source>
        <translation>파일이 열려 있는 동안 다른 파일로 바뀌었습니다. 다시 여세요: %1</translation>
    </message>
    <message>
        <source>%1 could not be started.</source>
        <translation>%1: 실행할 수 없습니다.</translation>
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
    <message>
        <source>No lab file is open. Open one or create a new one.</source>
        <translation>열린 실험 파일이 없습니다. 파일을 열거나 새로 만드세요.</translation>
    </message>
    <message>
        <source>%1 cannot be created: the file already exists.</source>
        <translation>%1 파일을 만들 수 없습니다. 같은 이름의 파일이 이미 있습니다.</translation>
    </message>
    <message>
        <source>%1 cannot be read: permission denied.</source>
        <translation>읽을 권한이 없습니다: %1</translation>
    </message>
    <message>
        <source>%1 is an SQLite database that belongs to another program. It was not changed.</source>
        <translation>다른 프로그램의 SQLite 데이터베이스입니다. 파일은 바꾸지 않았습니다: %1</translation>
    </message>
    <message>
        <source>%1 was created by a newer Retry Lab. It was not changed.</source>
        <translation>더 새로운 버전의 Retry Lab에서 만든 파일입니다. 파일은 바꾸지 않았습니다: %1</translation>
    </message>
    <message>
        <source>%1 is corrupt and SQLite cannot read it. Open another lab file or create a new one.</source>
        <translation>파일이 손상되어 SQLite가 읽을 수 없습니다. 다른 실험 파일을 열거나 새로 만드세요: %1</translation>
    </message>
    <message>
        <source>To test a program, Retry Lab must pause it before each file change. This requires a Linux system that permits it.</source>
        <translation>프로그램을 테스트하려면 각 파일 변경 직전에 프로그램을 일시 정지해야 합니다. 이를 허용하는 Linux 시스템이 필요합니다.</translation>
    </message>
    <message>
        <source>%1 is locked by another program. Nothing was changed; try again.</source>
        <translation>다른 프로그램이 파일을 잠그고 있습니다. 변경된 내용은 없으니 다시 시도하세요: %1</translation>
    </message>
    <message>
        <source>This Qt build bundles its own SQLite. Retry Lab requires a build that uses the system SQLite, such as Debian&apos;s.</source>
        <translation>이 Qt 빌드에는 자체 SQLite가 내장되어 있습니다. Retry Lab에는 Debian의 Qt처럼 시스템 SQLite를 사용하는 빌드가 필요합니다.</translation>
    </message>
    <message>
        <source>SQLite reported an error for %1.</source>
        <translation>SQLite 오류가 발생했습니다: %1</translation>
    </message>
    <message>
        <source>Cannot add a primary key: the requests table contains duplicate keys. Empty the tables first.</source>
        <translation>requests 테이블에 중복된 키가 있어 기본 키를 추가할 수 없습니다. 먼저 테이블을 비우세요.</translation>
    </message>
    <message>
        <source>The worker program %1 could not be started. It must be in the same folder as Retry Lab.</source>
        <translation>worker 프로그램을 시작할 수 없습니다. Retry Lab과 같은 폴더에 있어야 합니다: %1</translation>
    </message>
    <message>
        <source>The worker program %1 is from a different version of Retry Lab. Install both from the same version.</source>
        <translation>worker 프로그램의 버전이 Retry Lab과 다릅니다. 둘을 같은 버전으로 설치하세요: %1</translation>
    </message>
    <message numerus="yes">
        <source>A worker did not respond for %n s and was killed.</source>
        <translation>
            <numerusform>worker가 %n초 동안 응답하지 않아 강제 종료했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Worker %1 sent an invalid message.</source>
        <translation>worker %1: 잘못된 메시지를 보냈습니다.</translation>
    </message>
    <message>
        <source>The schedule %1 is not valid for this experiment: entry %2 is not possible. Expected one of: %3.</source>
        <translation>이 실험에 맞지 않는 실행 순서입니다: %1. %2번 항목을 실행할 수 없습니다. 사용할 수 있는 항목: %3.</translation>
    </message>
    <message>
        <source>%1: the file extension must be one of: %2.</source>
        <translation>%1: 확장자는 다음 중 하나여야 합니다: %2.</translation>
    </message>
    <message>
        <source>Cannot export characters that no installed font can draw (%1). Replace them, or install a font. On Debian, fonts-noto-cjk has Korean and fonts-noto-color-emoji has emoji.</source>
        <translation>설치된 글꼴로 그릴 수 없는 문자가 있어 내보낼 수 없습니다(%1). 해당 문자를 바꾸거나 글꼴을 설치하세요. Debian에서 한글은 fonts-noto-cjk, 이모지는 fonts-noto-color-emoji에 들어 있습니다.</translation>
    </message>
    <message>
        <source>The disk that holds %1 is full, so the last write failed. Free some space and try again.</source>
        <translation>디스크가 가득 차서 %1 파일에 쓰지 못했습니다. 공간을 확보한 뒤 다시 시도하세요.</translation>
    </message>
    <message>
        <source>%1 cannot be locked, because its file system does not support file locks.</source>
        <translation>파일 시스템이 파일 잠금을 지원하지 않아 %1 파일을 잠글 수 없습니다.</translation>
    </message>
    <message>
        <source>The disk failed to read or write %1.</source>
        <translation>디스크 오류로 읽거나 쓰지 못했습니다: %1</translation>
    </message>
    <message>
        <source>Worker %1 ended unexpectedly. The computer may be out of memory.</source>
        <translation>worker %1: 예기치 않게 종료되었습니다. 컴퓨터의 메모리가 부족할 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>Experiment</name>
    <message>
        <source>inside %1, before file operation %2</source>
        <translation>%1 도중, 파일 연산 %2 직전</translation>
    </message>
    <message>
        <source>effect only, then one COMMIT</source>
        <translation>효과만, 재시도는 단일 COMMIT</translation>
    </message>
    <message>
        <source>Reordering fields requires a JSON payload with at least two fields, such as %1.</source>
        <translation>필드 순서를 바꾸려면 요청 내용이 필드가 2개 이상인 JSON이어야 합니다. 예: %1</translation>
    </message>
    <message>
        <source>retried after %1</source>
        <translation>%1 뒤에 재시도</translation>
    </message>
    <message>
        <source>Continuous clients cannot share one request.</source>
        <translation>계속 전송하는 클라이언트는 같은 요청을 공유할 수 없습니다.</translation>
    </message>
    <message>
        <source>anywhere</source>
        <translation>임의 지점</translation>
    </message>
    <message>
        <source>lost ack</source>
        <translation>ack 유실</translation>
    </message>
    <message>
        <source>lost reply</source>
        <translation>응답 유실</translation>
    </message>
</context>
<context>
    <name>Fate</name>
    <message numerus="yes">
        <source>%1; and %n more</source>
        <translation>
            <numerusform>%1 외 %n개</numerusform>
        </translation>
    </message>
    <message>
        <source>Everything had reached the disk.</source>
        <translation>모든 변경이 디스크에 반영되었습니다.</translation>
    </message>
    <message>
        <source>part of: %1</source>
        <translation>%1의 일부</translation>
    </message>
    <message>
        <source>Every change was durable (fsync).</source>
        <translation>모든 변경의 지속성이 보장된 상태였습니다(fsync).</translation>
    </message>
    <message>
        <source>Only synced changes had reached the disk.</source>
        <translation>동기화한 변경만 디스크에 반영되었습니다.</translation>
    </message>
    <message>
        <source>Everything had reached the disk except: %1.</source>
        <translation>다음을 제외한 모든 변경이 디스크에 반영되었습니다: %1.</translation>
    </message>
    <message>
        <source>Of the unsynced changes, only the following had reached the disk: %1.</source>
        <translation>동기화하지 않은 변경 중 다음만 디스크에 반영되었습니다: %1.</translation>
    </message>
</context>
<context>
    <name>Figure</name>
    <message>
        <source>Trace</source>
        <translation>트레이스</translation>
    </message>
    <message>
        <source>Journal modes and levels</source>
        <translation>저널 모드와 synchronous 수준</translation>
    </message>
    <message>
        <source>--parts: figure %1 has no part “%2”</source>
        <translation>--parts: figure %1에는 ‘%2’ 부분이 없습니다</translation>
    </message>
    <message>
        <source>Completion records are kept for %1, and clients may retry for %2.</source>
        <translation>완료 기록의 보관 기간은 %1, 클라이언트의 재시도 허용 기간은 %2입니다.</translation>
    </message>
    <message>
        <source>Outcome (jobs · records)</source>
        <translation>결과(작업 · 완료 기록)</translation>
    </message>
    <message>
        <source>The relay process was killed with %1 while the machine kept running. A new relay then took over.</source>
        <translation>컴퓨터는 그대로 두고 전달 프로세스만 강제 종료했습니다(%1). 그 뒤 새 전달 프로세스가 이어받았습니다.</translation>
    </message>
    <message>
        <source>The worker process was killed with %1 while the machine kept running. The client then retried.</source>
        <translation>컴퓨터는 그대로 두고 worker 프로세스만 강제 종료했습니다(%1). 그 뒤 클라이언트가 재시도했습니다.</translation>
    </message>
    <message>
        <source>A worker is killed and the client retries</source>
        <translation>worker 강제 종료와 클라이언트의 재시도</translation>
    </message>
    <message>
        <source>A retry after the record has expired</source>
        <translation>완료 기록 만료 후의 재시도</translation>
    </message>
    <message>
        <source>%1: the shortest failing interleaving</source>
        <translation>%1: 실패하는 가장 짧은 실행 순서</translation>
    </message>
    <message>
        <source>%1: no interleaving fails</source>
        <translation>%1: 실패하는 실행 순서 없음</translation>
    </message>
    <message>
        <source>Two workers handle the same request concurrently. Every interleaving of their steps was tested.</source>
        <translation>두 worker가 같은 요청을 동시에 처리합니다. 가능한 모든 실행 순서를 테스트했습니다.</translation>
    </message>
    <message>
        <source>Data at risk in a power cut</source>
        <translation>전원 차단 시 유실될 수 있는 데이터</translation>
    </message>
    <message>
        <source>Simulated with a disk model in which any part of a write may be lost until fsync.</source>
        <translation>fsync 전에는 쓰기의 어느 부분이든 유실될 수 있다고 가정한 디스크 모델로 시뮬레이션했습니다.</translation>
    </message>
    <message>
        <source>--parts: unknown part “%1”; see retrylab figure --help</source>
        <translation>--parts: 알 수 없는 부분 ‘%1’. retrylab figure --help를 참고하세요</translation>
    </message>
    <message>
        <source>Retention period and retry window</source>
        <translation>보관 기간과 재시도 허용 기간</translation>
    </message>
    <message>
        <source>Steps and kill point</source>
        <translation>단계와 종료 지점</translation>
    </message>
    <message>
        <source>File operations inside the steps</source>
        <translation>단계 내부의 파일 연산</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>테이블</translation>
    </message>
    <message>
        <source>Outcomes at each kill point</source>
        <translation>종료 지점별 결과</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>해설</translation>
    </message>
    <message>
        <source>Interleaving, step by step</source>
        <translation>실행 순서</translation>
    </message>
    <message>
        <source>Possible outcomes</source>
        <translation>가능한 결과</translation>
    </message>
    <message>
        <source>The worst outcome of a simulated power cut, with journal %1 and synchronous %2.</source>
        <translation>저널 %1, synchronous %2에서 전원 차단을 시뮬레이션한 최악의 결과입니다.</translation>
    </message>
    <message>
        <source>Memory, page cache and disk</source>
        <translation>메모리, 페이지 캐시, 디스크</translation>
    </message>
    <message>
        <source>Verdicts by kill point and level</source>
        <translation>종료 지점과 수준별 판정</translation>
    </message>
    <message>
        <source>+ 1 more row</source>
        <translation>+ 1행 더 있음</translation>
    </message>
    <message>
        <source>+ %L1 more rows</source>
        <translation>+ %L1행 더 있음</translation>
    </message>
    <message>
        <source>%1 (%L2 duplicated or lost)</source>
        <translation>%1 (중복 또는 유실 %L2행)</translation>
    </message>
    <message>
        <source>design title</source>
        <translation>설계 제목</translation>
    </message>
    <message>
        <source>scope</source>
        <translation>호출자(scope)</translation>
    </message>
    <message>
        <source>request ID</source>
        <translation>요청 번호</translation>
    </message>
    <message>
        <source>payload</source>
        <translation>요청 내용(payload)</translation>
    </message>
    <message>
        <source>figure</source>
        <translation>그림</translation>
    </message>
    <message>
        <source>title</source>
        <translation>제목</translation>
    </message>
    <message>
        <source>caption</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>page %1</source>
        <translation>%1쪽</translation>
    </message>
    <message>
        <source>conclusion</source>
        <translation>결론</translation>
    </message>
    <message>
        <source>question</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>판정</translation>
    </message>
    <message>
        <source>Guarantees of each design</source>
        <translation>설계별 보장</translation>
    </message>
    <message>
        <source>title of the answer</source>
        <translation>정답 제목</translation>
    </message>
    <message>
        <source>The run is rewound to event %L1 of %L2.</source>
        <translation>이벤트 %L2개 중 %L1번 이벤트로 되감은 시점입니다.</translation>
    </message>
    <message>
        <source>Only the rows that show the harm:</source>
        <translation>피해를 보여 주는 줄만 표시:</translation>
    </message>
    <message>
        <source>Worst outcome of a simulated power cut, %1 (jobs · records)</source>
        <translation>전원 차단 시뮬레이션의 최악의 결과, %1 (작업 · 기록)</translation>
    </message>
    <message>
        <source>Steps and pages of the commit</source>
        <translation>커밋의 단계와 페이지</translation>
    </message>
    <message>
        <source>Steps with outcomes</source>
        <translation>단계와 결과</translation>
    </message>
    <message>
        <source>Each circle is a point at which the power can fail, with its worst outcome on the right.</source>
        <translation>원은 전원이 차단될 수 있는 시점이고, 그 오른쪽은 그때의 최악의 결과입니다.</translation>
    </message>
    <message>
        <source>Before: %1. After: %2.</source>
        <translation>변경 전: %1. 변경 후: %2.</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>변경 전</translation>
    </message>
    <message>
        <source>After</source>
        <translation>변경 후</translation>
    </message>
    <message>
        <source>The worker process was killed with %1 while the machine kept running.</source>
        <translation>컴퓨터는 그대로 두고 worker 프로세스만 강제 종료했습니다(%1).</translation>
    </message>
    <message>
        <source>Clients, workers and file</source>
        <translation>구성도</translation>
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
        <source>delete %1</source>
        <translation>%1 삭제</translation>
    </message>
    <message>
        <source>write %1 bytes at offset %2 of %3</source>
        <translation>%3 오프셋 %2에 %1B 쓰기</translation>
    </message>
    <message>
        <source>truncate %1 to %2 bytes</source>
        <translation>%1 크기를 %2바이트로 자르기</translation>
    </message>
    <message>
        <source>(fsync of %1 skipped)</source>
        <translation>(%1 fsync 생략)</translation>
    </message>
    <message>
        <source>fsync %1</source>
        <translation>%1 fsync</translation>
    </message>
    <message>
        <source>fsync the directory</source>
        <translation>디렉터리 fsync</translation>
    </message>
    <message>
        <source>write to %1</source>
        <translation>%1에 쓰기</translation>
    </message>
    <message>
        <source>truncate %1</source>
        <translation>%1 자르기</translation>
    </message>
</context>
<context>
    <name>GivenFile</name>
    <message>
        <source>%1 is a design. To open it, click “Open…” on the Designs page.</source>
        <translation>설계 파일입니다. 설계 페이지에서 “열기…”를 눌러 여세요: %1</translation>
    </message>
    <message>
        <source>%1 is a hand-in. To see its results, open its folder with Course › Class results.</source>
        <translation>제출 파일입니다. 결과를 보려면 학습 과정 › 학급 결과에서 이 파일이 든 폴더를 여세요: %1</translation>
    </message>
    <message>
        <source>%1 is not a lab file, lecture, saved run or class download. It was not changed.</source>
        <translation>실험 파일, 강의, 실행 기록, 학급 제출물이 아닙니다. 파일은 바꾸지 않았습니다: %1</translation>
    </message>
</context>
<context>
    <name>Glyphs</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 외 %2개</translation>
    </message>
</context>
<context>
    <name>Guarantee</name>
    <message>
        <source>accepted</source>
        <translation>수락됨</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>결과 못 받음</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>견딤</translation>
    </message>
    <message>
        <source>incomplete</source>
        <translation>미완료</translation>
    </message>
    <message>
        <source>searching</source>
        <translation>탐색 중</translation>
    </message>
    <message>
        <source>a retry after the keys in requests, the cache and memory have expired</source>
        <translation>requests, 캐시, 메모리의 키가 만료된 뒤의 재시도</translation>
    </message>
    <message>
        <source>the ID of a completed request with another payload</source>
        <translation>완료된 요청의 번호에 다른 내용을 담은 요청</translation>
    </message>
    <message>
        <source>one kill at each kill point</source>
        <translation>종료 지점마다 강제 종료 한 번</translation>
    </message>
    <message>
        <source>every interleaving of two relays</source>
        <translation>전달 프로세스 두 개의 모든 실행 순서</translation>
    </message>
    <message>
        <source>every interleaving of two workers</source>
        <translation>worker 두 개의 모든 실행 순서</translation>
    </message>
    <message>
        <source>an old request that arrives after a newer one</source>
        <translation>새 요청보다 늦게 도착하는 옛 요청</translation>
    </message>
    <message>
        <source>the same after a kill at each kill point</source>
        <translation>각 종료 지점에서 강제 종료한 뒤의 번호 재사용</translation>
    </message>
    <message>
        <source>a simulated power cut at each kill point and inside each commit</source>
        <translation>각 종료 지점과 각 커밋 도중의 모의 전원 차단</translation>
    </message>
    <message>
        <source>one kill in every interleaving of two relays</source>
        <translation>전달 프로세스 두 개의 모든 실행 순서에서 강제 종료 한 번</translation>
    </message>
    <message>
        <source>one kill in every interleaving of two workers</source>
        <translation>worker 두 개의 모든 실행 순서에서 강제 종료 한 번</translation>
    </message>
    <message>
        <source>a second kill</source>
        <translation>두 번째 강제 종료</translation>
    </message>
    <message>
        <source>a second kill, or a kill during a race</source>
        <translation>두 번째 강제 종료, 경쟁 중의 강제 종료</translation>
    </message>
    <message>
        <source>a third worker</source>
        <translation>세 번째 worker</translation>
    </message>
    <message>
        <source>reuse during a race</source>
        <translation>경쟁 중의 재사용</translation>
    </message>
    <message>
        <source>reuse after a kill or during a race</source>
        <translation>강제 종료 뒤나 경쟁 중의 재사용</translation>
    </message>
    <message>
        <source>a cut during a race</source>
        <translation>경쟁 중의 전원 차단</translation>
    </message>
    <message>
        <source>the expiry of keys on jobs or at external services</source>
        <translation>작업 행이나 외부 서비스에 있는 키의 만료</translation>
    </message>
    <message>
        <source>the reply is lost, and the client retries after %1, when the keys expire</source>
        <translation>응답이 유실되고, 키가 만료되는 %1 뒤에 클라이언트가 재시도</translation>
    </message>
    <message>
        <source>a kill %1</source>
        <translation>%1 강제 종료</translation>
    </message>
    <message>
        <source>a kill %1, then the same ID with another payload</source>
        <translation>%1 강제 종료 후, 같은 번호에 다른 내용을 담은 요청</translation>
    </message>
    <message>
        <source>two relays at the same time</source>
        <translation>전달 프로세스 두 개가 동시에 실행</translation>
    </message>
    <message>
        <source>two workers with the same request</source>
        <translation>worker 두 개가 같은 요청을 처리</translation>
    </message>
    <message>
        <source>two relays at the same time, and one kill</source>
        <translation>전달 프로세스 두 개가 동시에 실행되는 중에 강제 종료 한 번</translation>
    </message>
    <message>
        <source>two workers with the same request, and one kill</source>
        <translation>worker 두 개가 같은 요청을 처리하는 중에 강제 종료 한 번</translation>
    </message>
    <message>
        <source>a simulated power cut %1</source>
        <translation>%1 모의 전원 차단</translation>
    </message>
    <message>
        <source>a simulated power cut inside the relay’s commit</source>
        <translation>전달 프로세스의 커밋 도중 모의 전원 차단</translation>
    </message>
    <message>
        <source>%1, with a WAL checkpoint after each commit</source>
        <translation>%1(커밋마다 WAL 체크포인트 실행)</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>Race</source>
        <translation>경쟁</translation>
    </message>
    <message>
        <source>Reused ID</source>
        <translation>번호 재사용</translation>
    </message>
    <message>
        <source>Power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Expiry</source>
        <translation>만료</translation>
    </message>
    <message>
        <source>at any step</source>
        <translation>어느 단계에서든</translation>
    </message>
    <message>
        <source>two at once</source>
        <translation>둘이 동시에</translation>
    </message>
    <message>
        <source>another payload</source>
        <translation>다른 내용</translation>
    </message>
    <message>
        <source>the record is gone</source>
        <translation>기록이 사라진 뒤</translation>
    </message>
    <message>
        <source>holds if the receiver deduplicates</source>
        <translation>받는 쪽이 중복을 제거하면 견딤</translation>
    </message>
    <message>
        <source>holds with %1</source>
        <translation>%1에서는 견딤</translation>
    </message>
    <message>
        <source>holds with %1 if the receiver deduplicates</source>
        <translation>%1에서 받는 쪽이 중복을 제거하면 견딤</translation>
    </message>
    <message>
        <source>%1: fails (%2).</source>
        <translation>%1: 실패(%2).</translation>
    </message>
    <message>
        <source>%1: fails (%2); %3.</source>
        <translation>%1: 실패(%2). %3.</translation>
    </message>
    <message>
        <source>Counterexample: %1.</source>
        <translation>반례: %1.</translation>
    </message>
    <message>
        <source>The search could not run: %1</source>
        <translation>탐색을 실행하지 못했습니다: %1</translation>
    </message>
    <message>
        <source>The search is running in the background.</source>
        <translation>백그라운드에서 탐색하고 있습니다.</translation>
    </message>
    <message>
        <source>No failure was found, but a search reached its run limit or left an email unsent.</source>
        <translation>실패는 찾지 못했지만, 탐색이 실행 횟수 한도에 도달했거나 발송되지 않은 메일이 남았습니다.</translation>
    </message>
    <message>
        <source>Tested: %1.</source>
        <translation>테스트한 범위: %1.</translation>
    </message>
    <message>
        <source>Runs: %L1.</source>
        <translation>실행 %L1회.</translation>
    </message>
    <message>
        <source>The disk states were sampled.</source>
        <translation>디스크 상태는 표본으로 검사했습니다.</translation>
    </message>
    <message>
        <source>Not tested: %1.</source>
        <translation>테스트하지 않은 범위: %1.</translation>
    </message>
    <message>
        <source>“Holds” means that the search found no failure under that fault, if the client retries with the same ID until it has a result.</source>
        <translation>‘견딤’은 클라이언트가 결과를 받을 때까지 같은 번호로 재시도할 때 그 장애에서 실패를 찾지 못했다는 뜻입니다.</translation>
    </message>
    <message>
        <source>Power cuts are simulated, with %1.</source>
        <translation>전원 차단은 %1 설정으로 시뮬레이션한 것입니다.</translation>
    </message>
    <message>
        <source>The receiver deduplicates emails from the outbox.</source>
        <translation>아웃박스에서 보낸 메일은 받는 쪽이 중복을 제거합니다.</translation>
    </message>
    <message>
        <source>another design for retries</source>
        <translation>재시도용 다른 설계</translation>
    </message>
    <message>
        <source>a changed request ID</source>
        <translation>바뀐 요청 번호</translation>
    </message>
    <message>
        <source>reordered JSON fields</source>
        <translation>순서가 바뀐 JSON 필드</translation>
    </message>
    <message>
        <source>a failing service</source>
        <translation>서비스 장애</translation>
    </message>
    <message>
        <source>Not covered: %1</source>
        <translation>탐색 범위 밖: %1</translation>
    </message>
    <message>
        <source>receiver deduplicates by key</source>
        <translation>받는 쪽이 키로 중복 제거</translation>
    </message>
    <message>
        <source>receiver does not deduplicate</source>
        <translation>받는 쪽의 중복 제거 없음</translation>
    </message>
    <message>
        <source>service deduplicates by key</source>
        <translation>서비스가 키로 중복 제거</translation>
    </message>
    <message>
        <source>The receiver does not deduplicate emails.</source>
        <translation>받는 쪽은 메일의 중복을 제거하지 않습니다.</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>테스트하지 못함</translation>
    </message>
    <message>
        <source>Holds only because of the primary key: %1.</source>
        <translation>기본 키 덕분에만 견디는 장애: %1</translation>
    </message>
</context>
<context>
    <name>Harm</name>
    <message>
        <source>%1 lost</source>
        <translation>유실 %1개</translation>
    </message>
    <message>
        <source>%1 duplicated</source>
        <translation>중복 %1개</translation>
    </message>
    <message>
        <source>%1 accepted with a reused ID</source>
        <translation>재사용된 번호 수락 %1개</translation>
    </message>
    <message>
        <source>%1 half done</source>
        <translation>일부만 처리 %1개</translation>
    </message>
    <message>
        <source>%1 not done</source>
        <translation>미처리 %1개</translation>
    </message>
    <message>
        <source>%1 pending</source>
        <translation>발송 대기 %1개</translation>
    </message>
    <message>
        <source>job duplicated</source>
        <translation>작업 중복</translation>
    </message>
    <message>
        <source>email duplicated</source>
        <translation>메일 중복</translation>
    </message>
    <message>
        <source>charge duplicated</source>
        <translation>결제 중복</translation>
    </message>
    <message>
        <source>job lost</source>
        <translation>작업 유실</translation>
    </message>
    <message>
        <source>email lost</source>
        <translation>메일 유실</translation>
    </message>
    <message>
        <source>charge lost</source>
        <translation>결제 유실</translation>
    </message>
    <message>
        <source>%1 jobs</source>
        <translation>작업 %1개</translation>
    </message>
    <message>
        <source>%1 emails</source>
        <translation>메일 %1통</translation>
    </message>
    <message>
        <source>%1 charges</source>
        <translation>결제 %1건</translation>
    </message>
    <message>
        <source>%1 deleted by another program</source>
        <translation>다른 프로그램이 삭제 %1개</translation>
    </message>
    <message>
        <source>job lost in %1</source>
        <translation>작업 유실 %1건</translation>
    </message>
    <message>
        <source>email lost in %1</source>
        <translation>이메일 유실 %1건</translation>
    </message>
    <message>
        <source>charge lost in %1</source>
        <translation>결제 유실 %1건</translation>
    </message>
    <message>
        <source>job duplicated in %1</source>
        <translation>작업 중복 %1건</translation>
    </message>
    <message>
        <source>email duplicated in %1</source>
        <translation>이메일 중복 %1건</translation>
    </message>
    <message>
        <source>charge duplicated in %1</source>
        <translation>결제 중복 %1건</translation>
    </message>
</context>
<context>
    <name>Headline</name>
    <message>
        <source>Stopping: no new requests are sent, and those under way are finishing.</source>
        <translation>중지하는 중입니다. 새 요청은 보내지 않고, 진행 중인 요청만 마무리합니다.</translation>
    </message>
    <message>
        <source>1 request, 1 job: done once.</source>
        <translation>요청 1개에 작업 1개, 한 번만 처리됐습니다.</translation>
    </message>
    <message>
        <source>1 request, 2 charges: charged twice.</source>
        <translation>요청 1개에 결제 2건, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, %1 charges: charged %1 times.</source>
        <translation>요청 1개에 결제 %1건, 중복입니다.</translation>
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
        <source>1 request, 0 charges: lost.</source>
        <translation>요청 1개에 결제 0건, 유실입니다.</translation>
    </message>
    <message>
        <source>1 request, 0 jobs: lost.</source>
        <translation>요청 1개에 작업 0개, 유실입니다.</translation>
    </message>
    <message>
        <source>Half done: the record still says “in progress”.</source>
        <translation>기록이 아직 ‘처리 중’ 상태입니다.</translation>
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
        <source>Half done: a record, but no job.</source>
        <translation>완료 기록은 있는데 작업이 없습니다.</translation>
    </message>
    <message>
        <source>Half done: a job, but no charge.</source>
        <translation>작업은 있는데 결제가 되지 않았습니다.</translation>
    </message>
    <message>
        <source>%2 requests, each done once.</source>
        <translation>요청 %2개가 모두 한 번씩 처리됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: charged more than once.</source>
        <translation>요청 %2개 중 %1개에서 결제가 중복됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: done more than once.</source>
        <translation>요청 %2개 중 %1개에서 작업이 중복됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: charge lost.</source>
        <translation>요청 %2개 중 %1개에서 결제가 유실됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: job lost.</source>
        <translation>요청 %2개 중 %1개에서 작업이 유실됐습니다.</translation>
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
        <source>Killed %1: %2.</source>
        <translation>%1에 종료: %2.</translation>
    </message>
    <message>
        <source>1 request, %1 items: each done once.</source>
        <translation>요청 1개의 항목 %1개가 모두 한 번씩 처리됐습니다.</translation>
    </message>
    <message>
        <source>Client %1: %2</source>
        <translation>클라이언트 %1: %2</translation>
    </message>
    <message>
        <source>Incomplete: %1 of %2 kill points tested.</source>
        <translation>미완료: 종료 지점 %2개 중 %1개만 테스트했습니다.</translation>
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
        <source>1 request, 1 job, but %1 records.</source>
        <translation>요청 1개, 작업 1개, 그러나 완료 기록은 %1개.</translation>
    </message>
    <message>
        <source>1 request, 0 jobs: not done.</source>
        <translation>요청 1개, 작업 0개: 처리되지 않았습니다.</translation>
    </message>
    <message>
        <source>No process was killed, so this run does not test recovery.</source>
        <translation>강제 종료된 프로세스가 없으므로 이 실행은 복구를 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>%1: no unsafe kill point</source>
        <translation>%1: 실패하는 종료 지점 없음</translation>
    </message>
    <message>
        <source>%1: unsafe at %2 of %3 points</source>
        <translation>%1: 종료 지점 %3개 중 %2개에서 실패</translation>
    </message>
    <message>
        <source>%1 of %2 kill points are unsafe.</source>
        <translation>종료 지점 %2개 중 %1개가 안전하지 않습니다.</translation>
    </message>
    <message>
        <source>1 of %1 kill points is unsafe.</source>
        <translation>종료 지점 %1개 중 1개가 안전하지 않습니다.</translation>
    </message>
    <message>
        <source>Neither design has an unsafe kill point.</source>
        <translation>두 설계 모두 실패하는 종료 지점이 없습니다.</translation>
    </message>
    <message>
        <source>Both designs have unsafe kill points.</source>
        <translation>두 설계 모두 실패하는 종료 지점이 있습니다.</translation>
    </message>
    <message>
        <source>Only one design has an unsafe kill point.</source>
        <translation>한 설계에만 실패하는 종료 지점이 있습니다.</translation>
    </message>
    <message>
        <source>Press Run to find out.</source>
        <translation>‘실행’을 눌러 확인해 보세요.</translation>
    </message>
    <message>
        <source>The client will retry after %1. Records are kept for %2.</source>
        <translation>클라이언트는 %1 뒤에 재시도합니다. 기록은 %2 동안 보관됩니다.</translation>
    </message>
    <message>
        <source>Another relay will take over.</source>
        <translation>다른 전달 프로세스가 이어받습니다.</translation>
    </message>
    <message>
        <source>The client got no reply and will retry.</source>
        <translation>클라이언트는 응답을 받지 못해 재시도합니다.</translation>
    </message>
    <message>
        <source>1 request, 1 job. The email is still in the outbox.</source>
        <translation>요청 1개에 작업 1개, 메일은 아직 아웃박스에 있습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 charge: charged once.</source>
        <translation>요청 1개에 결제 1건, 한 번만 결제됐습니다.</translation>
    </message>
    <message>
        <source>1 request, 2 emails: sent twice.</source>
        <translation>요청 1개에 메일 2통, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, %1 emails: sent %1 times.</source>
        <translation>요청 1개에 메일 %1통, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request: %1 of %2 items duplicated.</source>
        <translation>요청 1개의 항목 %2개 중 %1개가 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, 0 emails: lost.</source>
        <translation>요청 1개에 메일 0통, 유실입니다.</translation>
    </message>
    <message>
        <source>1 request: %1 of %2 items lost.</source>
        <translation>요청 1개의 항목 %2개 중 %1개가 유실됐습니다.</translation>
    </message>
    <message>
        <source>Half done: %1 of %2 items.</source>
        <translation>항목 %2개 중 %1개만 처리됐습니다.</translation>
    </message>
    <message>
        <source>Half done: an email, but no job.</source>
        <translation>메일은 발송됐는데 작업이 없습니다.</translation>
    </message>
    <message>
        <source>Half done: a job, but no email.</source>
        <translation>작업은 있는데 메일이 발송되지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: email sent more than once.</source>
        <translation>요청 %2개 중 %1개에서 메일이 중복됐습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: email lost.</source>
        <translation>요청 %2개 중 %1개에서 메일이 유실됐습니다.</translation>
    </message>
    <message>
        <source>If a request gets no reply, is it safe to retry?</source>
        <translation>요청에 응답이 없으면 재시도해도 안전할까요?</translation>
    </message>
    <message>
        <source>No verdict: an earlier run left matching rows.</source>
        <translation>판정 불가: 이전 실행이 내용이 같은 행을 남겼습니다.</translation>
    </message>
    <message>
        <source>Simulated power cut. At worst, how many emails for this request?</source>
        <translation>전원 차단(시뮬레이션). 최악의 경우 이 요청의 메일은 몇 통일까요?</translation>
    </message>
    <message>
        <source>Simulated power cut. At worst, how many charges for this request?</source>
        <translation>전원 차단(시뮬레이션). 최악의 경우 이 요청의 결제는 몇 건일까요?</translation>
    </message>
    <message>
        <source>Simulated power cut. At worst, how many jobs for this request?</source>
        <translation>전원 차단(시뮬레이션). 최악의 경우 이 요청의 작업은 몇 개일까요?</translation>
    </message>
    <message>
        <source>The client has its reply and will not retry.</source>
        <translation>클라이언트는 이미 응답을 받았으므로 재시도하지 않습니다.</translation>
    </message>
    <message>
        <source>The client was told “done”, but the job is lost.</source>
        <translation>클라이언트는 “완료” 응답을 받았지만 작업은 유실되었습니다.</translation>
    </message>
    <message>
        <source>How many emails will be delivered?</source>
        <translation>메일은 몇 통 전달될까요?</translation>
    </message>
    <message>
        <source>How many charges will there be?</source>
        <translation>결제는 몇 번 이루어질까요?</translation>
    </message>
    <message>
        <source>How many jobs will there be in the end?</source>
        <translation>마지막에 작업은 몇 개일까요?</translation>
    </message>
    <message>
        <source>Assume the worst outcome of the power cut.</source>
        <translation>전원 차단으로 생길 수 있는 최악의 결과를 가정하세요.</translation>
    </message>
    <message>
        <source>Queue %1: %2</source>
        <translation>큐 %1: %2</translation>
    </message>
    <message>
        <source>If a message gets no ack, is it safe to redeliver it?</source>
        <translation>메시지에 ack가 없으면 재전달해도 안전할까요?</translation>
    </message>
    <message>
        <source>The queue has its ack and will not redeliver.</source>
        <translation>큐는 이미 ack를 받았으므로 재전달하지 않습니다.</translation>
    </message>
    <message>
        <source>The queue will redeliver after %1. Records are kept for %2.</source>
        <translation>큐는 %1 뒤에 재전달합니다. 기록은 %2 동안 보관됩니다.</translation>
    </message>
    <message>
        <source>The queue got no ack and will redeliver.</source>
        <translation>큐는 ack를 받지 못해 재전달합니다.</translation>
    </message>
    <message>
        <source>Payload conflict: same ID, different payload. Rejected.</source>
        <translation>내용 충돌: 번호는 같은데 내용이 달라 거절됐습니다.</translation>
    </message>
    <message>
        <source>The queue received the ack, but the job is lost.</source>
        <translation>큐는 ack를 받았지만 작업은 유실되었습니다.</translation>
    </message>
    <message>
        <source>Done once, but the queue gets no ack at %1 of %2 kill points.</source>
        <translation>한 번 처리되었지만, 종료 지점 %2개 중 %1개에서 큐가 ack를 받지 못합니다.</translation>
    </message>
    <message>
        <source>The simulated copy is corrupt after the restart.</source>
        <translation>재시작해 보니 시뮬레이션용 사본이 손상되었습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 job: done once, no record.</source>
        <translation>요청 1개에 작업 1개, 기록 없이 한 번 처리됐습니다.</translation>
    </message>
    <message>
        <source>%2 requests, each done once; %1 with no record.</source>
        <translation>요청 %2개가 모두 한 번씩 처리됐고, %1개는 기록이 없습니다.</translation>
    </message>
    <message>
        <source>The clients send the same request, so a race may be the cause rather than the crash.</source>
        <translation>클라이언트들이 같은 요청을 보내므로, 원인이 종료가 아니라 경쟁일 수도 있습니다.</translation>
    </message>
    <message>
        <source>The traffic stopped at the size limit of a saved run.</source>
        <translation>저장할 수 있는 실행 크기의 한도에 이르러 트래픽을 중지했습니다.</translation>
    </message>
    <message>
        <source>The traffic stopped at the limit of %L1 requests.</source>
        <translation>요청 한도인 %L1건에 이르러 트래픽을 중지했습니다.</translation>
    </message>
    <message>
        <source>The traffic was stopped before the first request.</source>
        <translation>첫 요청을 보내기 전에 트래픽이 중지되었습니다.</translation>
    </message>
    <message>
        <source>Simulated power cut under load.</source>
        <translation>부하 중에 전원이 끊겼습니다(시뮬레이션).</translation>
    </message>
    <message>
        <source>How many (jobs, records) right after the crash?</source>
        <translation>장애 직후의 (작업 수, 완료 기록 수)는?</translation>
    </message>
    <message>
        <source>Which reply will the client get last?</source>
        <translation>클라이언트가 마지막에 받는 응답은 무엇일까요?</translation>
    </message>
    <message>
        <source>What is the worst outcome for a request?</source>
        <translation>최악의 경우 요청은 어떻게 될까요?</translation>
    </message>
    <message>
        <source>Count only the first request of client %1.</source>
        <translation>클라이언트 %1의 첫 요청만 셉니다.</translation>
    </message>
    <message>
        <source>1 request, 1 value: no duplicate.</source>
        <translation>요청 1건, 값 1개: 중복이 없습니다.</translation>
    </message>
    <message>
        <source>No duplicate so far.</source>
        <translation>아직은 중복이 없습니다.</translation>
    </message>
    <message>
        <source>An email is still in the outbox at %1 of %2 kill points.</source>
        <translation>종료 지점 %2개 중 %1개에서 메일이 아웃박스에 남아 있습니다.</translation>
    </message>
    <message>
        <source>Tested without traffic: one request from each client.</source>
        <translation>트래픽 없이 테스트했습니다. 클라이언트마다 요청 1건을 보냈습니다.</translation>
    </message>
    <message>
        <source>Tested on empty tables.</source>
        <translation>빈 테이블에서 테스트했습니다.</translation>
    </message>
    <message>
        <source>Half done: a cached key, but no job.</source>
        <translation>캐시에 키는 있는데 작업이 없습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: an effect was lost.</source>
        <translation>요청 %2건 중 %1건: 효과가 유실됐습니다.</translation>
    </message>
    <message>
        <source>Tested without the manual or scripted actions of the live run.</source>
        <translation>현재 실행에서 직접 한 조작과 시나리오 동작은 빼고 테스트했습니다.</translation>
    </message>
    <message>
        <source>Requests: %L1. None duplicated or lost.</source>
        <translation>요청 %L1건, 중복도 유실도 없습니다.</translation>
    </message>
    <message>
        <source>No kill so far, and nothing duplicated or lost.</source>
        <translation>아직 강제 종료가 없고, 중복이나 유실도 없습니다.</translation>
    </message>
    <message>
        <source>1 kill so far, and nothing duplicated or lost.</source>
        <translation>지금까지 강제 종료 1번, 중복이나 유실은 없습니다.</translation>
    </message>
    <message>
        <source>%L1 kills so far, and nothing duplicated or lost.</source>
        <translation>지금까지 강제 종료 %L1번, 중복이나 유실은 없습니다.</translation>
    </message>
    <message>
        <source>1 request, 1 email: delivered once.</source>
        <translation>요청 1개에 메일 1통, 한 번만 전달됐습니다.</translation>
    </message>
    <message>
        <source>Only your own kills were tested.</source>
        <translation>직접 종료한 경우만 테스트했습니다.</translation>
    </message>
    <message>
        <source>1 request: %1.</source>
        <translation>요청 1개: %1.</translation>
    </message>
    <message>
        <source>Reused ID accepted: same ID, different payload.</source>
        <translation>재사용된 번호 수락: 번호는 같고 내용은 다릅니다.</translation>
    </message>
    <message>
        <source>%1 requests: %2.</source>
        <translation>요청 %1개: %2.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: email still in the outbox.</source>
        <translation>요청 %2개 중 %1개의 메일이 아웃박스에 남아 있습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: value lost to an older write.</source>
        <translation>요청 %2개 중 %1개의 값을 이전 요청이 덮어썼습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: reused ID accepted.</source>
        <translation>요청 %2개 중 %1개는 재사용된 번호인데도 처리됐습니다.</translation>
    </message>
    <message>
        <source>Only kills were tested, not races or message faults.</source>
        <translation>강제 종료만 테스트했고, 경쟁 조건과 메시지 장애는 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>Not tested at %1 of %2 kill points.</source>
        <translation>종료 지점 %2개 중 %1개는 테스트하지 못했습니다.</translation>
    </message>
    <message>
        <source>1 request, %1: duplicated.</source>
        <translation>요청 1개에 %1, 중복입니다.</translation>
    </message>
    <message>
        <source>1 request, 0 jobs: deleted by another program.</source>
        <translation>요청 1개, 작업 0개: 다른 프로그램이 삭제했습니다.</translation>
    </message>
    <message>
        <source>%1 of %2 requests: deleted by another program.</source>
        <translation>요청 %2개 중 %1개의 행을 다른 프로그램이 삭제했습니다.</translation>
    </message>
    <message>
        <source>Memory and the page cache are gone. The rows shown are from before the cut.</source>
        <translation>메모리와 페이지 캐시가 사라졌습니다. 표시된 행은 전원 차단 전의 상태입니다.</translation>
    </message>
    <message>
        <source>%1 requests</source>
        <translation>요청 %1개</translation>
    </message>
    <message>
        <source>1 job</source>
        <translation>작업 1개</translation>
    </message>
    <message>
        <source>%1 jobs</source>
        <translation>작업 %1개</translation>
    </message>
    <message>
        <source>1 record</source>
        <translation>완료 기록 1개</translation>
    </message>
    <message>
        <source>%1 records</source>
        <translation>완료 기록 %1개</translation>
    </message>
    <message>
        <source>1 email</source>
        <translation>메일 1통</translation>
    </message>
    <message>
        <source>%1 emails</source>
        <translation>메일 %1통</translation>
    </message>
    <message>
        <source>1 charge</source>
        <translation>결제 1건</translation>
    </message>
    <message>
        <source>%1 charges</source>
        <translation>결제 %1건</translation>
    </message>
    <message>
        <source>The database cannot be read.</source>
        <translation>데이터베이스를 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>Before the power cut: %1</source>
        <translation>전원 차단 전: %1</translation>
    </message>
    <message>
        <source>So far: %1</source>
        <translation>지금까지: %1</translation>
    </message>
    <message>
        <source>Requests so far: %1.</source>
        <translation>현재까지의 처리 결과: %1.</translation>
    </message>
    <message>
        <source>No duplicate or loss yet, but 1 request is at risk.</source>
        <translation>아직 중복이나 유실은 없지만 요청 1건이 위험합니다.</translation>
    </message>
    <message>
        <source>No duplicate or loss yet, but %L1 requests are at risk.</source>
        <translation>아직 중복이나 유실은 없지만 요청 %L1건이 위험합니다.</translation>
    </message>
    <message>
        <source>1 request, %1 charges, %2 of them refunded.</source>
        <translation>요청 1개에 결제 %1건, 그중 %2건은 환불되었습니다.</translation>
    </message>
    <message>
        <source>%1: harm in %2 of %3 runs</source>
        <translation>%1: 실행 %3회 중 %2회에서 피해 발생</translation>
    </message>
    <message>
        <source>Harm in %1 of %2 runs, but the kill may not be the cause.</source>
        <translation>실행 %2회 중 %1회에서 피해가 생겼지만, 강제 종료가 원인이 아닐 수도 있습니다.</translation>
    </message>
    <message>
        <source>Some runs did harm, but the kill may not be the cause.</source>
        <translation>일부 실행에서 피해가 생겼지만, 강제 종료가 원인이 아닐 수도 있습니다.</translation>
    </message>
    <message>
        <source>The database is corrupt.</source>
        <translation>데이터베이스가 손상됐습니다.</translation>
    </message>
    <message>
        <source>Simulated power cut. What is the worst outcome for any request?</source>
        <translation>전원 차단(시뮬레이션). 모든 요청 중 최악의 결과는 무엇일까요?</translation>
    </message>
    <message>
        <source>A loss counts as worse than a duplicate.</source>
        <translation>유실을 중복보다 나쁜 결과로 봅니다.</translation>
    </message>
    <message>
        <source>What happens to the requests in this run?</source>
        <translation>이 실행에서 요청은 어떻게 될까요?</translation>
    </message>
    <message>
        <source>If their results differ, choose the most serious.</source>
        <translation>요청마다 결과가 다르면 가장 심각한 것을 고르세요.</translation>
    </message>
    <message>
        <source>No verdict: a problem with the computer stopped this run.</source>
        <translation>판정 없음: 컴퓨터에 문제가 생겨 실행이 중단되었습니다.</translation>
    </message>
    <message>
        <source>Each marker shows the worst outcome of a simulated power cut, in %1 mode with synchronous=%2.</source>
        <translation>각 표시는 %1 모드, synchronous=%2에서 전원 차단을 시뮬레이션한 최악의 결과입니다.</translation>
    </message>
    <message>
        <source>A run without a kill did the same harm.</source>
        <translation>강제 종료 없이 실행해도 같은 피해가 생겼습니다.</translation>
    </message>
    <message>
        <source>The relay crashed.</source>
        <translation>전달 프로세스가 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>The consumer crashed.</source>
        <translation>소비자가 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>The server crashed.</source>
        <translation>서버가 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>In the end, how many emails for this request?</source>
        <translation>이 요청의 메일은 결국 몇 통일까요?</translation>
    </message>
    <message>
        <source>After the retry, how many emails for this request?</source>
        <translation>재시도 후 이 요청의 메일은 몇 통일까요?</translation>
    </message>
    <message>
        <source>After the retry, how many charges for this request?</source>
        <translation>재시도 후 이 요청의 결제는 몇 건일까요?</translation>
    </message>
    <message>
        <source>After the redelivery, how many jobs for this message?</source>
        <translation>재전달 후 이 메시지의 작업은 몇 개일까요?</translation>
    </message>
    <message>
        <source>After the retry, how many jobs for this request?</source>
        <translation>재시도 후 이 요청의 작업은 몇 개일까요?</translation>
    </message>
    <message>
        <source>No power cut so far, and nothing duplicated or lost.</source>
        <translation>아직 전원 차단이 없고, 중복이나 유실도 없습니다.</translation>
    </message>
    <message>
        <source>1 retry so far, and nothing duplicated or lost.</source>
        <translation>지금까지 재시도 1번, 중복이나 유실은 없습니다.</translation>
    </message>
    <message>
        <source>%L1 retries so far, and nothing duplicated or lost.</source>
        <translation>지금까지 재시도 %L1번, 중복이나 유실은 없습니다.</translation>
    </message>
    <message>
        <source>Nothing was stored, and no success was reported.</source>
        <translation>저장된 것이 없고, 성공 응답도 없었습니다.</translation>
    </message>
    <message>
        <source>Only some of the request’s effects and its record exist.</source>
        <translation>요청의 효과와 완료 기록 중 일부만 있습니다.</translation>
    </message>
    <message>
        <source>Another payload was carried out under a request ID that already had a job.</source>
        <translation>이미 작업이 있는 요청 번호로 내용이 다른 요청이 실행되었습니다.</translation>
    </message>
    <message>
        <source>The database file is damaged.</source>
        <translation>데이터베이스 파일이 손상되었습니다.</translation>
    </message>
    <message>
        <source>A chosen fault did not happen, or hit only an attempt that had skipped the work.</source>
        <translation>선택한 장애가 일어나지 않았거나, 작업을 건너뛴 시도에서만 일어났습니다.</translation>
    </message>
    <message>
        <source>The work was done once, but a client never received its result.</source>
        <translation>작업은 한 번 실행되었지만, 결과를 받지 못한 클라이언트가 있습니다.</translation>
    </message>
    <message>
        <source>No harm so far, but a message is delayed or an email is still in the outbox.</source>
        <translation>아직 피해는 없지만, 지연된 메시지가 있거나 메일이 아웃박스에 남아 있습니다.</translation>
    </message>
    <message>
        <source>The result is right only because it was corrected afterwards.</source>
        <translation>나중에 바로잡은 덕분에 결과가 맞을 뿐입니다.</translation>
    </message>
    <message>
        <source>Only one kill point is tested: %1.</source>
        <translation>테스트한 종료 지점은 하나뿐입니다: %1.</translation>
    </message>
    <message>
        <source>Another outcome of this cut does harm.</source>
        <translation>이 전원 차단에는 피해가 생기는 결과도 있습니다.</translation>
    </message>
    <message>
        <source>%1 is not durable in %2 mode, so a harmless cut gets no tick.</source>
        <translation>%2 모드의 %1 수준은 지속성을 보장하지 않으므로, 피해가 없어도 ✓ 표시가 붙지 않습니다.</translation>
    </message>
    <message>
        <source>A run tests only the faults and the interleaving that occurred in it.</source>
        <translation>한 번의 실행은 그때 일어난 장애와 실행 순서만 테스트합니다.</translation>
    </message>
    <message>
        <source>Another program changed the file, and its changes are counted too.</source>
        <translation>다른 프로그램이 파일을 바꿨고, 그 변경도 함께 집계됩니다.</translation>
    </message>
    <message>
        <source>Not tested.</source>
        <translation>테스트되지 않았습니다.</translation>
    </message>
    <message>
        <source>The network lost the ack.</source>
        <translation>네트워크에서 ack가 유실됐습니다.</translation>
    </message>
    <message>
        <source>The network lost the reply.</source>
        <translation>네트워크에서 응답이 유실됐습니다.</translation>
    </message>
    <message>
        <source>Lost replies so far: %L1. No request is duplicated or lost.</source>
        <translation>지금까지 응답 유실 %L1번, 중복되거나 유실된 요청은 없습니다.</translation>
    </message>
    <message>
        <source>Tested with crashes in place of the lost reply.</source>
        <translation>응답 유실 대신 비정상 종료로 테스트했습니다.</translation>
    </message>
    <message>
        <source>The kill point was not tested.</source>
        <translation>종료 지점은 테스트하지 못했습니다.</translation>
    </message>
    <message>
        <source>The network lost the request.</source>
        <translation>네트워크에서 요청이 유실됐습니다.</translation>
    </message>
    <message>
        <source>What does the client know?</source>
        <translation>클라이언트는 무엇을 알고 있을까?</translation>
    </message>
    <message>
        <source>Should the client retry?</source>
        <translation>클라이언트는 재시도해야 할까요?</translation>
    </message>
</context>
<context>
    <name>InterventionText</name>
    <message>
        <source>Lost acks: %1</source>
        <translation>유실된 ack: %1개</translation>
    </message>
    <message>
        <source>Lost replies: %1</source>
        <translation>유실된 응답: %1개</translation>
    </message>
    <message>
        <source>Lost requests: %1</source>
        <translation>유실된 요청: %1개</translation>
    </message>
    <message>
        <source>Duplicated messages: %1</source>
        <translation>복제된 메시지: %1개</translation>
    </message>
    <message>
        <source>Delayed messages: %1</source>
        <translation>지연된 메시지: %1개</translation>
    </message>
    <message>
        <source>simulated power cut</source>
        <translation>전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>kill</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>delete records</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>clock %1</source>
        <translation>시계 %1</translation>
    </message>
    <message>
        <source>retry with another ID</source>
        <translation>다른 요청 번호로 재시도</translation>
    </message>
    <message>
        <source>retry with another payload</source>
        <translation>다른 내용으로 재시도</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>Manually, during the run: %1</source>
        <translation>실행 중 수동 조작: %1</translation>
    </message>
    <message>
        <source>Manually, after the run: %1</source>
        <translation>실행이 끝난 뒤 수동 조작: %1</translation>
    </message>
    <message>
        <source>This is not the end of the recording.</source>
        <translation>아직 실행 기록의 끝이 아닙니다.</translation>
    </message>
    <message>
        <source>So far: %1</source>
        <translation>지금까지: %1</translation>
    </message>
    <message>
        <source>drop the request</source>
        <translation>요청 유실</translation>
    </message>
    <message>
        <source>drop the ack</source>
        <translation>확인 응답 유실</translation>
    </message>
    <message>
        <source>drop the reply</source>
        <translation>응답 유실</translation>
    </message>
    <message>
        <source>duplicate a message</source>
        <translation>메시지 복제</translation>
    </message>
    <message>
        <source>delay a message</source>
        <translation>메시지 지연</translation>
    </message>
    <message>
        <source>stop the traffic</source>
        <translation>트래픽 중지</translation>
    </message>
    <message>
        <source>change the file with another program</source>
        <translation>다른 프로그램으로 파일 변경</translation>
    </message>
    <message>
        <source>reconcile</source>
        <translation>결제 대사</translation>
    </message>
    <message>
        <source>simulated power cut, which ends the traffic</source>
        <translation>전원 차단(시뮬레이션)으로 트래픽 종료</translation>
    </message>
    <message>
        <source>At the start: %1, including a record of this request ID</source>
        <translation>시작 시: %1(이 요청 번호의 완료 기록 포함)</translation>
    </message>
    <message>
        <source>At the start: %1</source>
        <translation>시작 시: %1</translation>
    </message>
    <message>
        <source>%1 until after %2</source>
        <translation>%1: %2까지 실행</translation>
    </message>
    <message>
        <source>%1 waits at %2</source>
        <translation>%1: %2에서 대기</translation>
    </message>
    <message>
        <source>%1 times out</source>
        <translation>%1: 타임아웃</translation>
    </message>
    <message>
        <source>%1 arrives</source>
        <translation>%1 도착</translation>
    </message>
    <message>
        <source>First, in this order: %1</source>
        <translation>먼저 이 순서대로: %1</translation>
    </message>
    <message>
        <source>Refunded charges do not count</source>
        <translation>환불된 결제는 세지 않음</translation>
    </message>
</context>
<context>
    <name>LabReport</name>
    <message>
        <source>These settings cannot be run.</source>
        <translation>이 설정으로는 실행할 수 없습니다.</translation>
    </message>
    <message>
        <source>The tables show the last run, which had other settings.</source>
        <translation>테이블에는 설정이 달랐던 지난 실행이 표시되어 있습니다.</translation>
    </message>
    <message>
        <source>The settings have changed. Run again.</source>
        <translation>설정이 바뀌었습니다. 다시 실행해 보세요.</translation>
    </message>
    <message>
        <source>What will happen?</source>
        <translation>어떻게 끝날까요?</translation>
    </message>
    <message>
        <source>Viewing an earlier point in the run.</source>
        <translation>실행의 이전 시점을 보고 있습니다.</translation>
    </message>
    <message>
        <source>Repeating the run up to the chosen point…</source>
        <translation>선택한 시점까지 다시 실행하는 중…</translation>
    </message>
    <message>
        <source>The changed settings apply to the next run, not to this one.</source>
        <translation>바뀐 설정은 이번 실행이 아니라 다음 실행에 적용됩니다.</translation>
    </message>
    <message>
        <source>Paused.</source>
        <translation>일시 정지 중입니다.</translation>
    </message>
    <message>
        <source>Paused. Click Step to advance one step, or Resume to continue.</source>
        <translation>일시 정지 상태입니다. ‘한 단계’나 ‘계속’을 누르세요.</translation>
    </message>
    <message>
        <source>Press Page Down to continue.</source>
        <translation>계속하려면 Page Down을 누르세요.</translation>
    </message>
    <message>
        <source>Start the course</source>
        <translation>학습 과정 시작</translation>
    </message>
    <message>
        <source>Lesson: %1</source>
        <translation>수업: %1</translation>
    </message>
    <message>
        <source>What is shown below is the last run. %1</source>
        <translation>아래는 지난 실행입니다. %1</translation>
    </message>
    <message>
        <source>Viewing an earlier point. The rows shown are from before the cut.</source>
        <translation>이전 시점을 보고 있습니다. 표시된 행은 전원 차단 전의 것입니다.</translation>
    </message>
</context>
<context>
    <name>LabStatus</name>
    <message>
        <source>%1 (next run: %2)</source>
        <translation>%1 (다음 실행: %2)</translation>
    </message>
    <message>
        <source>workers in this run: %1 busy, %2 idle</source>
        <translation>이번 실행의 worker: 작업 중 %1, 대기 중 %2</translation>
    </message>
    <message>
        <source>recording, not the lab file</source>
        <translation>기록된 실행(실험 파일 아님)</translation>
    </message>
    <message>
        <source>no lab file is open</source>
        <translation>열린 실험 파일 없음</translation>
    </message>
    <message>
        <source>temporary copy: %1</source>
        <translation>임시 사본: %1</translation>
    </message>
</context>
<context>
    <name>LectureNotes</name>
    <message>
        <source>sent</source>
        <translation>발송</translation>
    </message>
    <message>
        <source>The steps in order: %1.</source>
        <translation>단계 순서: %1.</translation>
    </message>
    <message>
        <source>The crash is marked %1.</source>
        <translation>비정상 종료 지점: %1.</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>Rows in %1: %2</source>
        <translation>%1 테이블: %2행</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>실행</translation>
    </message>
    <message>
        <source>Totals</source>
        <translation>합계</translation>
    </message>
    <message>
        <source>A crash can happen at any kill point.</source>
        <translation>어느 종료 지점에서든 장애가 일어날 수 있습니다.</translation>
    </message>
    <message>
        <source>%1 (continued)</source>
        <translation>%1 (계속)</translation>
    </message>
    <message>
        <source>this request</source>
        <translation>이 요청</translation>
    </message>
    <message>
        <source>What happened in the run.</source>
        <translation>실행 중에 일어난 일입니다.</translation>
    </message>
    <message>
        <source>Two traces. A: %1. B: %2.</source>
        <translation>트레이스 두 개입니다. A: %1. B: %2.</translation>
    </message>
    <message>
        <source>The reply is marked as lost.</source>
        <translation>응답은 유실로 표시되어 있습니다.</translation>
    </message>
    <message>
        <source>The client has no reply. The server is covered.</source>
        <translation>클라이언트는 응답을 받지 못했습니다. 서버는 가려져 있습니다.</translation>
    </message>
</context>
<context>
    <name>LecturePages</name>
    <message>
        <source>What will happen?</source>
        <translation>어떻게 끝날까요?</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>이름:</translation>
    </message>
    <message>
        <source>Explain why.</source>
        <translation>이유를 설명하세요.</translation>
    </message>
    <message>
        <source>Answer key</source>
        <translation>정답지</translation>
    </message>
    <message>
        <source>run %1</source>
        <translation>실행 %1</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>%1 / %2쪽</translation>
    </message>
    <message>
        <source>The tables %1:</source>
        <translation>%1의 테이블:</translation>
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
        <source>charges made</source>
        <translation>결제 건수</translation>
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
        <source>no prediction</source>
        <translation>예측하지 않음</translation>
    </message>
    <message>
        <source>none of them</source>
        <translation>해당 없음</translation>
    </message>
    <message>
        <source>journal %1, synchronous %2</source>
        <translation>저널 %1, synchronous %2</translation>
    </message>
    <message>
        <source>killed %1</source>
        <translation>%1에 강제 종료</translation>
    </message>
    <message>
        <source>killed: %1</source>
        <translation>%1에 강제 종료</translation>
    </message>
    <message>
        <source>retry: %1</source>
        <translation>재시도: %1</translation>
    </message>
    <message>
        <source>%1, line %2: %3</source>
        <translation>%1, %2번 줄: %3</translation>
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
        <translation>예측</translation>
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
        <source>the list has more than %1 entries</source>
        <translation>목록의 항목이 %1개를 넘습니다</translation>
    </message>
    <message>
        <source>records kept for %1</source>
        <translation>완료 기록 보관 %1</translation>
    </message>
    <message>
        <source>the service is down</source>
        <translation>외부 서비스 중단</translation>
    </message>
    <message>
        <source>learner %1</source>
        <translation>학생 %1</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>수업</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>학생</translation>
    </message>
    <message>
        <source>file</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>answered</source>
        <translation>답한 문제</translation>
    </message>
    <message>
        <source>hints</source>
        <translation>힌트</translation>
    </message>
    <message>
        <source>your version of the server</source>
        <translation>수정한 서버</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>조작 횟수: %1번</translation>
    </message>
    <message>
        <source>this server</source>
        <translation>이 서버</translation>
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
        <source>your answer</source>
        <translation>내 답</translation>
    </message>
    <message>
        <source>Revised after the run</source>
        <translation>실행 후 고친 답</translation>
    </message>
    <message>
        <source>text deleted</source>
        <translation>내용 삭제됨</translation>
    </message>
    <message>
        <source>Task solved</source>
        <translation>해결함</translation>
    </message>
    <message>
        <source>No graded answers</source>
        <translation>채점된 답 없음</translation>
    </message>
    <message>
        <source>%1 of %2 answers match %3, including their timestamps. Both files count.</source>
        <translation>답 %2개 중 %1개가 %3 파일과 답한 시각까지 같습니다. 두 파일 모두 집계합니다.</translation>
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
        <translation>빈 파일입니다. 학생에게 다시 제출하도록 요청하세요.</translation>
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
    <message>
        <source>answers were modified after hand-in; they are still counted</source>
        <translation>제출 후 답이 수정되었습니다. 집계에는 포함합니다</translation>
    </message>
    <message>
        <source>handed in more than once; using %1</source>
        <translation>재제출됨. 집계한 파일: %1</translation>
    </message>
    <message>
        <source>responses</source>
        <translation>응답자 수</translation>
    </message>
    <message>
        <source>correct answers</source>
        <translation>정답 수</translation>
    </message>
    <message>
        <source>correct answer</source>
        <translation>정답</translation>
    </message>
    <message>
        <source>most common mistake</source>
        <translation>가장 흔한 오답</translation>
    </message>
    <message>
        <source>chosen by</source>
        <translation>선택한 학생 수</translation>
    </message>
    <message>
        <source>Counts the first answer to each question and the best solution to each task. Learners: %1. Files: %2.</source>
        <translation>문제는 첫 답을, 과제는 가장 좋은 풀이를 집계합니다. 학생 %1명, 파일 %2개.</translation>
    </message>
    <message>
        <source>“Not finished” covers only lessons that at least half the class has started.</source>
        <translation>‘끝내지 않은 수업’에는 학급의 절반 이상이 시작한 수업만 나옵니다.</translation>
    </message>
    <message>
        <source>actual result</source>
        <translation>실행 결과</translation>
    </message>
    <message>
        <source>correct</source>
        <translation>채점</translation>
    </message>
    <message>
        <source>time</source>
        <translation>시각</translation>
    </message>
    <message>
        <source>note</source>
        <translation>참고</translation>
    </message>
    <message>
        <source>emails sent</source>
        <translation>보낸 메일</translation>
    </message>
    <message>
        <source>charges refunded</source>
        <translation>환불 건수</translation>
    </message>
    <message>
        <source>messages pending in the outbox</source>
        <translation>아웃박스에 대기 중인 메시지</translation>
    </message>
    <message>
        <source>clients that got NEW</source>
        <translation>NEW를 받은 클라이언트</translation>
    </message>
    <message>
        <source>clients that got REPLAY</source>
        <translation>REPLAY를 받은 클라이언트</translation>
    </message>
    <message>
        <source>clients that got BUSY</source>
        <translation>BUSY를 받은 클라이언트</translation>
    </message>
    <message>
        <source>possible interleavings</source>
        <translation>가능한 실행 순서</translation>
    </message>
    <message>
        <source>failing interleavings</source>
        <translation>실패하는 실행 순서</translation>
    </message>
    <message>
        <source>interleavings where a client gets BUSY</source>
        <translation>클라이언트가 BUSY 응답을 받는 실행 순서</translation>
    </message>
    <message>
        <source>fsyncs per commit</source>
        <translation>커밋당 fsync 횟수</translation>
    </message>
    <message>
        <source>an acknowledged commit can be lost</source>
        <translation>성공 응답한 커밋의 유실 가능 여부</translation>
    </message>
    <message>
        <source>the database can be corrupted</source>
        <translation>데이터베이스 손상 가능 여부</translation>
    </message>
    <message>
        <source>Distinct disk states that a power cut can leave, each opened with SQLite: %1.</source>
        <translation>전원 차단 후 가능한 디스크 상태 %1가지를 각각 SQLite로 열어 확인했습니다.</translation>
    </message>
    <message>
        <source>The power cut is simulated with a documented disk model; no machine was switched off.</source>
        <translation>전원 차단은 문서화된 디스크 모델로 시뮬레이션했으며, 실제로 컴퓨터를 끄지는 않았습니다.</translation>
    </message>
    <message>
        <source>Counterexample: %1.</source>
        <translation>반례: %1.</translation>
    </message>
    <message>
        <source>Some interleavings fail</source>
        <translation>실패하는 실행 순서가 있습니다</translation>
    </message>
    <message>
        <source>No interleaving fails</source>
        <translation>실패하는 실행 순서가 없습니다</translation>
    </message>
    <message>
        <source>Possible interleavings of the workers&apos; steps: %1. Failing interleavings: %2.</source>
        <translation>가능한 worker 실행 순서 %1가지 중 %2가지가 실패합니다.</translation>
    </message>
    <message>
        <source>%1 requires a newer Retry Lab.</source>
        <translation>더 새로운 버전의 Retry Lab이 필요합니다: %1</translation>
    </message>
    <message>
        <source>expected an object in braces</source>
        <translation>중괄호로 묶은 객체가 필요합니다</translation>
    </message>
    <message>
        <source>expected a non-empty string</source>
        <translation>비어 있지 않은 문자열이 필요합니다</translation>
    </message>
    <message>
        <source>the string is longer than %1 characters</source>
        <translation>문자열이 %1자를 넘습니다</translation>
    </message>
    <message>
        <source>expected a name made of letters, digits, “-” and “_”</source>
        <translation>영문자, 숫자, ‘-’, ‘_’로 된 이름이 필요합니다</translation>
    </message>
    <message>
        <source>expected an integer from %1 to %2</source>
        <translation>%1부터 %2까지의 정수가 필요합니다</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>true 또는 false가 필요합니다</translation>
    </message>
    <message>
        <source>expected a list in brackets</source>
        <translation>대괄호로 묶은 목록이 필요합니다</translation>
    </message>
    <message>
        <source>unexpected field “%1”</source>
        <translation>허용되지 않는 필드입니다: ‘%1’</translation>
    </message>
    <message>
        <source>%1 is not a regular file.</source>
        <translation>일반 파일이 아닙니다: %1</translation>
    </message>
    <message>
        <source>%1 is too large (limit: %2 kB).</source>
        <translation>%1: 파일이 너무 큽니다(한도: %2 kB).</translation>
    </message>
    <message>
        <source>%1, line %2, column %3: invalid JSON</source>
        <translation>%1, %2번 줄 %3열: 올바른 JSON이 아닙니다</translation>
    </message>
    <message>
        <source>all interleavings of %1 workers</source>
        <translation>worker %1개의 모든 실행 순서</translation>
    </message>
    <message>
        <source>the receiver deduplicates</source>
        <translation>받는 쪽이 중복을 제거함</translation>
    </message>
    <message>
        <source>the service crashes before processing the call</source>
        <translation>외부 서비스가 처리 전에 비정상 종료됨</translation>
    </message>
    <message>
        <source>the service crashes before replying</source>
        <translation>외부 서비스가 응답 전에 비정상 종료됨</translation>
    </message>
    <message>
        <source>the feedback for mistake %1 says that %2 is %3, but the run showed %4</source>
        <translation>오답 %1의 해설이 실행 결과와 다릅니다. 해설: %2 = %3, 결과: %4</translation>
    </message>
    <message>
        <source>“%1” is not a wrong answer to question “%2”</source>
        <translation>문제 ‘%2’의 오답이 아닙니다: ‘%1’</translation>
    </message>
    <message>
        <source>the solution to task “%1” fails testing: %2</source>
        <translation>과제 ‘%1’의 풀이가 테스트를 통과하지 못합니다: %2</translation>
    </message>
    <message>
        <source>the solution to task “%1” does not reach the goal: %2</source>
        <translation>과제 ‘%1’의 풀이가 목표를 달성하지 못합니다: %2</translation>
    </message>
    <message>
        <source>the solution to task “%1” has the wrong number of actions: expected %2, got %3</source>
        <translation>과제 ‘%1’의 풀이는 조작 횟수가 맞지 않습니다. 기댓값 %2, 실제 %3</translation>
    </message>
    <message>
        <source>question “%1” cannot be graded: the runs do not produce the value it asks for</source>
        <translation>채점할 수 없는 문제입니다: ‘%1’. 묻는 값이 실행 결과에 없습니다</translation>
    </message>
    <message>
        <source>the choices for question “%1” do not include the actual result: %2</source>
        <translation>문제 ‘%1’의 보기에 실제 결과가 없습니다: %2</translation>
    </message>
    <message>
        <source>question “%1” has no correct answer</source>
        <translation>문제 ‘%1’: 정답이 없습니다</translation>
    </message>
    <message>
        <source>every answer to question “%1” is correct</source>
        <translation>문제 ‘%1’: 모든 답이 정답입니다</translation>
    </message>
    <message>
        <source>the lesson text says that %1 is %2, but the run showed %3</source>
        <translation>%1: 본문에 적힌 값은 %2, 실행 결과는 %3입니다</translation>
    </message>
    <message>
        <source>the runs produce no value for {%1}</source>
        <translation>실행 결과에 없는 값입니다: {%1}</translation>
    </message>
    <message>
        <source>this lesson has no run named “%1”</source>
        <translation>‘%1’: 이 수업에 없는 실행입니다</translation>
    </message>
    <message>
        <source>run %2 has no moment named “%1”; expected one of: %3</source>
        <translation>‘%1’: 실행 %2에 없는 시점입니다. 사용할 수 있는 시점: %3</translation>
    </message>
    <message>
        <source>“%1” is not available at that moment; expected one of: %2</source>
        <translation>‘%1’: 그 시점에는 사용할 수 없습니다. 사용할 수 있는 항목: %2</translation>
    </message>
    <message>
        <source>expected the form “run.moment.fact”</source>
        <translation>‘run.moment.fact’(실행.시점.항목) 형식이어야 합니다</translation>
    </message>
    <message>
        <source>“%1” is not a valid value for %2</source>
        <translation>‘%1’: %2의 올바른 값이 아닙니다</translation>
    </message>
    <message>
        <source>expected at least two different values</source>
        <translation>서로 다른 값이 2개 이상 필요합니다</translation>
    </message>
    <message>
        <source>“%1” is not a valid answer to this question</source>
        <translation>이 문제의 답이 될 수 없습니다: ‘%1’</translation>
    </message>
    <message>
        <source>expected an existing “run.moment”</source>
        <translation>이 수업에 있는 ‘run.moment’(실행.시점)를 지정해야 합니다</translation>
    </message>
    <message>
        <source>this lesson has no run named “%1” in which a process can be killed</source>
        <translation>‘%1’: 프로세스를 강제 종료할 수 있는 실행 중에 이 이름이 없습니다</translation>
    </message>
    <message>
        <source>expected at least two different runs</source>
        <translation>서로 다른 실행이 2개 이상 필요합니다</translation>
    </message>
    <message>
        <source>a question needs one of the fields “predict”, “killPointOf”, “choose”, “explain”, “break” or “mend”</source>
        <translation>문제에는 “predict”, “killPointOf”, “choose”, “explain”, “break”, “mend” 필드 중 하나가 필요합니다</translation>
    </message>
    <message>
        <source>question “%1” has no text</source>
        <translation>문제 ‘%1’의 본문이 없습니다</translation>
    </message>
    <message>
        <source>question “%1” needs a model answer: add “### answer”</source>
        <translation>문제 ‘%1’에는 모범 답안이 있어야 합니다: “### answer”</translation>
    </message>
    <message>
        <source>question “%1” has no feedback for mistake %2: add “### mistake %2”</source>
        <translation>문제 ‘%1’에 오답 %2의 해설이 없습니다. ‘### mistake %2’ 절을 추가하세요</translation>
    </message>
    <message>
        <source>mistake “%1” is not listed in lesson.json</source>
        <translation>lesson.json에 없는 오답입니다: ‘%1’</translation>
    </message>
    <message>
        <source>this lesson has no question named “%1”</source>
        <translation>‘%1’: 이 수업에 없는 문제입니다</translation>
    </message>
    <message>
        <source>expected format version %1</source>
        <translation>형식 버전이 맞지 않습니다. 필요한 버전: %1</translation>
    </message>
    <message>
        <source>unknown value “%1”</source>
        <translation>알 수 없는 값입니다: ‘%1’</translation>
    </message>
    <message>
        <source>“%1” is already in use</source>
        <translation>이미 사용 중입니다: ‘%1’</translation>
    </message>
    <message>
        <source>a lesson needs at least one run</source>
        <translation>수업에는 실행이 하나 이상 필요합니다</translation>
    </message>
    <message>
        <source>%1 is not a folder.</source>
        <translation>폴더가 아닙니다: %1</translation>
    </message>
    <message>
        <source>%1 contains no lessons. A lesson is a folder with lesson.json and en.md or ko.md.</source>
        <translation>%1: 수업이 없습니다. 수업은 lesson.json과 en.md 또는 ko.md가 들어 있는 폴더입니다.</translation>
    </message>
    <message>
        <source>%1 contains %2 lessons; only the first %3 are shown.</source>
        <translation>%1: 수업 %2개 중 처음 %3개만 표시합니다.</translation>
    </message>
    <message>
        <source>no failures found</source>
        <translation>실패가 발견되지 않았습니다</translation>
    </message>
    <message>
        <source>the design still fails</source>
        <translation>설계가 여전히 실패합니다</translation>
    </message>
    <message>
        <source>some required work is now skipped</source>
        <translation>필요한 처리 중 일부가 누락되었습니다</translation>
    </message>
    <message>
        <source>a client never receives a success reply</source>
        <translation>성공 응답을 끝내 받지 못하는 클라이언트가 있습니다</translation>
    </message>
    <message>
        <source>a lesson must begin with a title: “# Title”</source>
        <translation>수업은 제목으로 시작해야 합니다: “# 제목”</translation>
    </message>
    <message>
        <source>a lesson must have exactly one title</source>
        <translation>수업에는 제목이 정확히 하나 있어야 합니다</translation>
    </message>
    <message>
        <source>duplicate question “%1”</source>
        <translation>중복된 문제입니다: ‘%1’</translation>
    </message>
    <message>
        <source>unexpected heading “%1”; expected “## question ID” (with “### hint”, “### answer” or “### mistake VALUE” under it) or “## after”</source>
        <translation>허용되지 않는 제목입니다: ‘%1’. ‘## question ID’(그 아래에 ‘### hint’, ‘### answer’, ‘### mistake VALUE’) 또는 ‘## after’를 사용하세요</translation>
    </message>
    <message>
        <source>hints used: %1</source>
        <translation>사용한 힌트: %1</translation>
    </message>
    <message>
        <source>No lessons started yet.</source>
        <translation>아직 시작한 수업이 없습니다.</translation>
    </message>
    <message>
        <source>correct: %1 of %2</source>
        <translation>정답: %2개 중 %1개</translation>
    </message>
    <message>
        <source>the design&apos;s id must be 1 to 60 characters long</source>
        <translation>설계의 id는 1자부터 60자까지여야 합니다</translation>
    </message>
    <message>
        <source>unknown design “%1”</source>
        <translation>알 수 없는 설계입니다: ‘%1’</translation>
    </message>
    <message>
        <source>“%1” is not a kill point of %2</source>
        <translation>‘%1’: %2에 없는 종료 지점입니다</translation>
    </message>
    <message>
        <source>“%1” is not a step of %2, or “kill” is also set</source>
        <translation>‘%1’: %2에 없는 단계이거나 ‘kill’과 함께 쓰였습니다</translation>
    </message>
    <message>
        <source>expected a schedule for a run with worker processes: %1</source>
        <translation>worker 프로세스를 쓰는 실행의 실행 순서 표기가 필요합니다: %1</translation>
    </message>
    <message>
        <source>only a run with worker processes can have follow-up actions</source>
        <translation>후속 동작은 worker 프로세스를 쓰는 실행에만 지정할 수 있습니다</translation>
    </message>
    <message>
        <source>unknown step “%1”</source>
        <translation>알 수 없는 단계입니다: “%1”</translation>
    </message>
    <message>
        <source>a task must list at least one allowed action</source>
        <translation>과제에는 허용되는 조작을 하나 이상 지정해야 합니다</translation>
    </message>
    <message>
        <source>(best known: %1)</source>
        <translation>(알려진 최소: %1번)</translation>
    </message>
    <message>
        <source>task “%1” cannot be solved within the move limit of %2</source>
        <translation>과제 ‘%1’: 조작 횟수 한도(%2번) 안에서 풀 수 없습니다</translation>
    </message>
    <message>
        <source>task “%1” is already solved at the start</source>
        <translation>처음부터 풀려 있는 과제입니다: ‘%1’</translation>
    </message>
    <message>
        <source>task “%1” can be solved with fewer actions: %2</source>
        <translation>과제 ‘%1’의 더 짧은 풀이가 있습니다. 조작: %2번</translation>
    </message>
    <message>
        <source>task “%1” can be solved with fewer moves: %2</source>
        <translation>과제 ‘%1’의 더 짧은 풀이가 있습니다. 조작: %2번</translation>
    </message>
    <message>
        <source>The file contains no answers that Retry Lab can read. If it is a hand-in, ask for the original file, saved by the current version.</source>
        <translation>Retry Lab이 읽을 수 있는 답이 없습니다. 제출물이라면 최신 Retry Lab에서 저장한 원본 파일을 요청하세요.</translation>
    </message>
    <message>
        <source>The zip file is empty, incomplete or corrupt. Get a new copy.</source>
        <translation>zip 파일이 비어 있거나 불완전하거나 손상되었습니다. 파일을 다시 받으세요.</translation>
    </message>
    <message>
        <source>Even without a fault, this design skips a job, email or charge that the original design produced. A repair must keep every effect.</source>
        <translation>이 설계는 장애가 없어도 원래 설계가 만들던 작업, 메일 또는 결제를 빠뜨립니다. 고친 뒤에도 모든 효과가 유지되어야 합니다.</translation>
    </message>
    <message>
        <source>not solved</source>
        <translation>해결하지 못함</translation>
    </message>
    <message>
        <source>task attempts</source>
        <translation>과제 시도 횟수</translation>
    </message>
    <message>
        <source>solution viewed</source>
        <translation>풀이를 봄</translation>
    </message>
    <message>
        <source>longest backoff in ms</source>
        <translation>가장 긴 백오프(ms)</translation>
    </message>
    <message>
        <source>simultaneous retries</source>
        <translation>동시에 보낸 재시도</translation>
    </message>
    <message>
        <source>how the original server fails</source>
        <translation>원래 서버가 실패하는 경우</translation>
    </message>
    <message>
        <source>with jitter</source>
        <translation>지터 사용</translation>
    </message>
    <message>
        <source>the solution to task “%1” contains a move that is not allowed; the moves played were: %2</source>
        <translation>‘%1’ 과제의 풀이에 허용되지 않는 조작이 있습니다. 실행된 조작: %2</translation>
    </message>
    <message>
        <source>no solution found for task “%1”; add one in the field “play”</source>
        <translation>‘%1’ 과제의 풀이를 찾지 못했습니다. ‘play’ 필드에 풀이를 적으세요</translation>
    </message>
    <message>
        <source>attempts: %1</source>
        <translation>시도: %1번</translation>
    </message>
    <message>
        <source>Decisions: %1</source>
        <translation>개입: %1번</translation>
    </message>
    <message>
        <source>All answers and solved puzzles count. This hand-in and this computer have different versions of these lessons, which is normal after an update: %1.</source>
        <translation>답과 푼 퍼즐은 모두 집계됩니다. 다음 수업은 제출물과 이 컴퓨터의 버전이 다르며, 업데이트한 뒤에는 흔한 일입니다: %1.</translation>
    </message>
    <message>
        <source>All answers and solved puzzles count. This hand-in and %1 have different versions of these lessons, which is normal after an update: %2.</source>
        <translation>답과 푼 퍼즐은 모두 집계됩니다. 다음 수업은 이 제출물과 %1 파일의 버전이 다르며, 업데이트한 뒤에는 흔한 일입니다: %2.</translation>
    </message>
    <message>
        <source>easy</source>
        <translation>쉬움</translation>
    </message>
    <message>
        <source>medium</source>
        <translation>보통</translation>
    </message>
    <message>
        <source>hard</source>
        <translation>어려움</translation>
    </message>
    <message>
        <source>It cannot be read: %1.</source>
        <translation>읽을 수 없습니다: %1.</translation>
    </message>
    <message>
        <source>The zip file contains only system files.</source>
        <translation>zip 파일에 시스템 파일만 들어 있습니다.</translation>
    </message>
    <message>
        <source>handed in more than once, with different answers; using %1</source>
        <translation>다른 답으로 재제출됨. 집계한 파일: %1</translation>
    </message>
    <message>
        <source>%1, and this file for the lessons that only it has: %2</source>
        <translation>%1. 이 파일에만 있어 함께 집계한 수업: %2</translation>
    </message>
    <message>
        <source>The file&apos;s data in the zip file is incomplete or corrupt. Get a new copy.</source>
        <translation>zip 파일에 든 이 파일의 데이터가 불완전하거나 손상되었습니다. 파일을 다시 받으세요.</translation>
    </message>
    <message>
        <source>The file is corrupt: its checksum in the zip file does not match. Get a new copy.</source>
        <translation>파일이 손상되어 zip 파일에 기록된 체크섬과 맞지 않습니다. 파일을 다시 받으세요.</translation>
    </message>
    <message>
        <source>this design is invalid or exceeds the move limit of %1</source>
        <translation>이 설계는 올바르지 않거나 조작 횟수 한도(%1번)를 넘습니다</translation>
    </message>
    <message>
        <source>your name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>title of “%1”</source>
        <translation>‘%1’의 제목</translation>
    </message>
    <message>
        <source>“%1”, question %2</source>
        <translation>‘%1’의 %2번 문제</translation>
    </message>
    <message>
        <source>other text</source>
        <translation>그 밖의 텍스트</translation>
    </message>
    <message>
        <source>The PDF shows code points for characters that no installed font can draw (%1). You can still hand it in: the embedded answers have the exact text.</source>
        <translation>설치된 글꼴로 그릴 수 없는 문자는 PDF에 코드 포인트로 표시했습니다(%1). 파일 안의 답안 데이터에는 원문이 그대로 들어 있으므로 이대로 제출해도 됩니다.</translation>
    </message>
    <message>
        <source>Your answers cannot be saved to %1.</source>
        <translation>%1 파일에 답을 저장할 수 없습니다.</translation>
    </message>
    <message>
        <source>The damaged original is kept as %1.</source>
        <translation>손상된 원본은 %1 파일에 보관했습니다.</translation>
    </message>
    <message>
        <source>%1. The names in the files differ: %2 and %3</source>
        <translation>%1. 파일에 적힌 이름이 서로 다릅니다: %2, %3</translation>
    </message>
    <message>
        <source>%1; the code is taken from this file</source>
        <translation>%1. 코드는 이 파일의 것을 사용합니다</translation>
    </message>
    <message>
        <source>stages claimed</source>
        <translation>통과 단계 수(미검증)</translation>
    </message>
    <message>
        <source>which stages</source>
        <translation>통과 단계</translation>
    </message>
    <message>
        <source>Stages are shown as the learner’s app reported them. “retrylab grade” runs the code to verify them.</source>
        <translation>통과 단계는 학생의 앱이 기록한 그대로입니다. ‘retrylab grade’로 코드를 실행해 검증할 수 있습니다.</translation>
    </message>
    <message>
        <source>Stage %1: %2</source>
        <translation>%1단계: %2</translation>
    </message>
    <message>
        <source>Warm-up for stage %1: %2</source>
        <translation>%1단계 준비: %2</translation>
    </message>
    <message>
        <source>fsync calls per COMMIT: %1 (%2 on files, %3 on the directory).</source>
        <translation>COMMIT당 fsync 호출: %1번(파일 %2번, 디렉터리 %3번).</translation>
    </message>
    <message>
        <source>cut the power</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>%1, with a lease</source>
        <translation>%1, 임대 추가</translation>
    </message>
    <message>
        <source>no primary key</source>
        <translation>기본 키 없음</translation>
    </message>
    <message>
        <source>the long job blocks all other requests</source>
        <translation>긴 작업이 다른 요청을 모두 막습니다</translation>
    </message>
    <message>
        <source>The reservation is not committed before the job, so the write lock would be held for the whole long job. Every other request would have to wait.</source>
        <translation>예약을 작업보다 먼저 커밋하지 않으므로 긴 작업을 처리하는 내내 쓰기 잠금을 잡게 됩니다. 다른 요청은 모두 기다려야 합니다.</translation>
    </message>
    <message>
        <source>This design calls an external service while it holds the write lock, so a slow call blocks every other request. To earn the star, make the call outside the transaction.</source>
        <translation>이 설계는 쓰기 잠금을 잡은 채 외부 서비스를 호출하므로, 호출이 느리면 다른 요청이 모두 막힙니다. 별을 받으려면 트랜잭션 밖에서 호출하세요.</translation>
    </message>
    <message>
        <source>this needs a design without a lease, and a solution that reserves the key</source>
        <translation>임대가 없는 설계와, 키를 예약하는 풀이가 필요합니다</translation>
    </message>
    <message>
        <source>Core path: %1 of %2 done</source>
        <translation>핵심 과정: %2개 중 %1개 완료</translation>
    </message>
    <message>
        <source>Optional practice: %1 of %2 done</source>
        <translation>선택 연습: %2개 중 %1개 완료</translation>
    </message>
    <message>
        <source>Not done: %1</source>
        <translation>미완료: %1</translation>
    </message>
    <message>
        <source>My handler: %1 of %2 stages passed</source>
        <translation>내 핸들러: %2개 단계 중 %1개 통과</translation>
    </message>
    <message>
        <source>%1 (not passed)</source>
        <translation>%1 (미통과)</translation>
    </message>
    <message>
        <source>your code</source>
        <translation>내 코드</translation>
    </message>
    <message>
        <source>not finished (of those half the class started)</source>
        <translation>끝내지 않은 수업(절반 이상이 시작한 수업 중)</translation>
    </message>
    <message>
        <source>other assignments</source>
        <translation>그 밖의 과제</translation>
    </message>
    <message>
        <source>Assignment: %1</source>
        <translation>과제: %1</translation>
    </message>
    <message>
        <source>Retry Lab hand-in</source>
        <translation>Retry Lab 제출용 문서</translation>
    </message>
    <message>
        <source>The course tests power cuts by the strict durability rule.</source>
        <translation>학습 과정은 엄격한 지속성 기준으로 전원 차단을 검사합니다.</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>코드</translation>
    </message>
    <message>
        <source>Written answers</source>
        <translation>서술형 답</translation>
    </message>
    <message>
        <source>Predictions and puzzles</source>
        <translation>예측과 퍼즐</translation>
    </message>
    <message>
        <source>Answer:</source>
        <translation>답:</translation>
    </message>
    <message>
        <source>Coding stages passed: %1 of %2</source>
        <translation>코딩 단계 %2개 중 %1개 통과</translation>
    </message>
    <message>
        <source>answered without practice</source>
        <translation>답한 문제(선택 연습 제외)</translation>
    </message>
    <message>
        <source>correct without practice</source>
        <translation>정답 수(선택 연습 제외)</translation>
    </message>
    <message>
        <source>For a grade, use the last two columns, which leave out optional practice. They count a solved puzzle as a correct answer.</source>
        <translation>성적에는 선택 연습을 뺀 마지막 두 열을 쓰세요. 해결한 퍼즐은 정답 하나로 셉니다.</translation>
    </message>
    <message>
        <source>First predictions correct: %1 of %2 · Puzzles solved: %3 (without optional practice)</source>
        <translation>첫 예측 %2개 중 %1개 정답 · 해결한 퍼즐 %3개(선택 연습 제외)</translation>
    </message>
    <message>
        <source>once</source>
        <translation>한 번</translation>
    </message>
    <message>
        <source>twice</source>
        <translation>두 번</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1번</translation>
    </message>
    <message>
        <source>Killed a process %1.</source>
        <translation>프로세스를 %1 강제 종료했습니다.</translation>
    </message>
    <message>
        <source>Added a second client.</source>
        <translation>클라이언트를 하나 더 추가했습니다.</translation>
    </message>
    <message>
        <source>Interrupted a process %1.</source>
        <translation>프로세스의 진행을 %1 끊었습니다.</translation>
    </message>
    <message>
        <source>Dropped, delayed or duplicated a message %1.</source>
        <translation>메시지 장애(유실, 지연 또는 중복)를 %1 일으켰습니다.</translation>
    </message>
    <message>
        <source>Dropped or delayed a message %1.</source>
        <translation>메시지 장애(유실 또는 지연)를 %1 일으켰습니다.</translation>
    </message>
    <message>
        <source>Forced a timeout or advanced the clock %1.</source>
        <translation>타임아웃이나 시계 조정을 %1 사용했습니다.</translation>
    </message>
    <message>
        <source>Forced a timeout %1.</source>
        <translation>타임아웃을 %1 일으켰습니다.</translation>
    </message>
    <message>
        <source>Deleted the records %1.</source>
        <translation>완료 기록을 %1 삭제했습니다.</translation>
    </message>
    <message>
        <source>Cut the power.</source>
        <translation>전원을 차단했습니다.</translation>
    </message>
    <message>
        <source>journal %1</source>
        <translation>저널 %1</translation>
    </message>
    <message>
        <source>power cut %1</source>
        <translation>%1 전원 차단</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>delivery %1</source>
        <translation>%1 번째 전달</translation>
    </message>
    <message>
        <source>attempt %1</source>
        <translation>%1 번째 시도</translation>
    </message>
    <message>
        <source>waits for the write lock, which %1 holds</source>
        <translation>쓰기 잠금 대기 중(%1 보유)</translation>
    </message>
    <message>
        <source>waits for another connection to release its lock</source>
        <translation>다른 연결의 잠금 해제 대기 중</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>유휴</translation>
    </message>
    <message>
        <source>next: %1</source>
        <translation>다음: %1</translation>
    </message>
    <message>
        <source>Step (%1)</source>
        <translation>한 단계 (%1)</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>한 단계</translation>
    </message>
    <message>
        <source>Time out</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>Cut the power</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>waits for a free consumer (%1 of %1 busy)</source>
        <translation>소비자 대기 중(%1개 모두 사용 중)</translation>
    </message>
    <message>
        <source>waits for a free worker (%1 of %1 busy)</source>
        <translation>빈 worker를 기다리는 중(%1개 모두 사용 중)</translation>
    </message>
    <message>
        <source>waits; the reply is in the network</source>
        <translation>대기 중(응답이 네트워크에 있음)</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>%1의 응답 대기 중</translation>
    </message>
    <message>
        <source>waits for a reply</source>
        <translation>응답 대기 중</translation>
    </message>
    <message>
        <source>waits; the request is in the network</source>
        <translation>대기 중(요청이 네트워크에 있음)</translation>
    </message>
    <message>
        <source>waits for its timeout; this attempt will get no reply</source>
        <translation>타임아웃 대기 중(이번 시도에는 응답이 오지 않음)</translation>
    </message>
    <message>
        <source>delivery %1 of %2</source>
        <translation>전달 %1/%2</translation>
    </message>
    <message>
        <source>attempt %1 of %2</source>
        <translation>시도 %1/%2</translation>
    </message>
    <message>
        <source>received %1</source>
        <translation>받은 응답: %1</translation>
    </message>
    <message>
        <source>gave up</source>
        <translation>포기함</translation>
    </message>
    <message>
        <source>received %1; waits to retry</source>
        <translation>%1 응답을 받고 재시도 대기 중</translation>
    </message>
    <message>
        <source>timed out, outcome unknown; waits to retry</source>
        <translation>타임아웃으로 결과를 모름, 재시도 대기 중</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>Reply in the network</source>
        <translation>전송 중인 응답</translation>
    </message>
    <message>
        <source>Request in the network</source>
        <translation>전송 중인 요청</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>전달</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>복제</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>지연</translation>
    </message>
    <message>
        <source>%1 since the start</source>
        <translation>시작 후 %1</translation>
    </message>
    <message>
        <source>the lease expires at %1</source>
        <translation>임대 만료 시각 %1</translation>
    </message>
    <message>
        <source>the lease expired at %1</source>
        <translation>임대 만료됨(%1)</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>시계</translation>
    </message>
    <message>
        <source>Advance by %1</source>
        <translation>%1 앞으로</translation>
    </message>
    <message>
        <source>Other moves</source>
        <translation>그 밖의 조작</translation>
    </message>
    <message>
        <source>Delete the records</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>Send again</source>
        <translation>다시 보내기</translation>
    </message>
    <message>
        <source>Add a client</source>
        <translation>클라이언트 추가</translation>
    </message>
    <message>
        <source>%1 clients send the same request, with the same request ID.</source>
        <translation>클라이언트 %1개가 같은 요청을 같은 요청 번호로 보냅니다.</translation>
    </message>
    <message>
        <source>The queue never redelivers.</source>
        <translation>큐는 재전달하지 않습니다.</translation>
    </message>
    <message>
        <source>A client never retries.</source>
        <translation>클라이언트는 재시도하지 않습니다.</translation>
    </message>
    <message>
        <source>The queue makes up to %1 deliveries.</source>
        <translation>큐는 최대 %1번 전달합니다.</translation>
    </message>
    <message>
        <source>Each makes up to %1 attempts.</source>
        <translation>각각 최대 %1번 시도합니다.</translation>
    </message>
    <message>
        <source>One client makes up to %1 attempts.</source>
        <translation>클라이언트 하나가 최대 %1번 시도합니다.</translation>
    </message>
    <message>
        <source>That applies to each of %1 requests, which are sent in turn.</source>
        <translation>요청 %1개를 차례로 보내며, 횟수는 요청마다 셉니다.</translation>
    </message>
    <message>
        <source>One consumer runs at a time.</source>
        <translation>소비자는 한 번에 하나만 실행됩니다.</translation>
    </message>
    <message>
        <source>One worker runs at a time.</source>
        <translation>worker는 한 번에 하나만 실행됩니다.</translation>
    </message>
    <message>
        <source>At most %1 consumers run at a time.</source>
        <translation>소비자는 동시에 %1개까지 실행됩니다.</translation>
    </message>
    <message>
        <source>At most %1 workers run at a time.</source>
        <translation>worker는 동시에 %1개까지 실행됩니다.</translation>
    </message>
    <message>
        <source>One relay runs at a time.</source>
        <translation>전달 프로세스는 한 번에 하나만 실행됩니다.</translation>
    </message>
    <message>
        <source>At most %1 relays run at a time.</source>
        <translation>전달 프로세스는 동시에 %1개까지 실행됩니다.</translation>
    </message>
    <message>
        <source>Records expire after %1.</source>
        <translation>완료 기록은 %1 뒤에 만료됩니다.</translation>
    </message>
    <message>
        <source>A request is too old after %1.</source>
        <translation>요청의 유효 기간은 %1입니다.</translation>
    </message>
    <message>
        <source>A lease lasts %1.</source>
        <translation>임대 기간은 %1입니다.</translation>
    </message>
    <message>
        <source>cut the power once, then kill processes</source>
        <translation>전원 차단 한 번, 그 뒤로는 프로세스 강제 종료</translation>
    </message>
    <message>
        <source>kill a process</source>
        <translation>프로세스 강제 종료</translation>
    </message>
    <message>
        <source>add a client with the same request, as your first move</source>
        <translation>같은 요청을 보내는 클라이언트 추가(첫 조작으로만)</translation>
    </message>
    <message>
        <source>switch between processes</source>
        <translation>프로세스 전환</translation>
    </message>
    <message>
        <source>drop, delay or duplicate a message</source>
        <translation>메시지 유실·지연·복제</translation>
    </message>
    <message>
        <source>drop or delay a message</source>
        <translation>메시지 유실·지연</translation>
    </message>
    <message>
        <source>force a timeout or advance the clock</source>
        <translation>강제 타임아웃 또는 시계 앞당기기</translation>
    </message>
    <message>
        <source>force a timeout</source>
        <translation>강제 타임아웃</translation>
    </message>
    <message>
        <source>delete the records</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>%1 (%2 left)</source>
        <translation>%1(%2번 남음)</translation>
    </message>
    <message>
        <source>You may: %1.</source>
        <translation>허용되는 조작: %1.</translation>
    </message>
    <message>
        <source>A killed process is replaced.</source>
        <translation>강제 종료된 프로세스는 새것으로 교체됩니다.</translation>
    </message>
    <message>
        <source>Last move: %1.</source>
        <translation>마지막 조작 — %1.</translation>
    </message>
    <message>
        <source>That was one solution. Restart to solve it yourself.</source>
        <translation>풀이의 한 예입니다. ‘처음부터’를 눌러 직접 풀어 보세요.</translation>
    </message>
    <message>
        <source>Solved with the fewest decisions!</source>
        <translation>최소한의 개입으로 해결했습니다!</translation>
    </message>
    <message>
        <source>Solved!</source>
        <translation>해결했습니다!</translation>
    </message>
    <message>
        <source>An error stopped the run.</source>
        <translation>오류로 실행이 중단되었습니다.</translation>
    </message>
    <message>
        <source>Starting the workers…</source>
        <translation>worker를 시작하는 중…</translation>
    </message>
    <message>
        <source>The run ended without reaching the goal.</source>
        <translation>목표를 이루지 못하고 실행이 끝났습니다.</translation>
    </message>
    <message>
        <source>Now play the run to its end.</source>
        <translation>이제 실행을 끝까지 진행하세요.</translation>
    </message>
    <message>
        <source>The result is judged when the run has ended</source>
        <translation>결과는 실행이 끝나면 판정합니다</translation>
    </message>
    <message>
        <source>%1: %2 (goal: %3)</source>
        <translation>%1: %2 (목표: %3)</translation>
    </message>
    <message>
        <source>Any solution passes. Injecting a fault or interrupting a worker counts as a decision. Other moves are free.</source>
        <translation>목표만 이루면 통과합니다. 장애를 주입하거나 worker의 진행을 끊는 조작만 개입으로 셉니다.</translation>
    </message>
    <message>
        <source>(★ for at most %1)</source>
        <translation>(%1번 이하면 ★)</translation>
    </message>
    <message>
        <source>For the star, restart and reach the goal with fewer decisions: %1 instead of %2.</source>
        <translation>%2번 개입했습니다. 처음부터 다시 해서 %1번 만에 풀면 별을 받습니다.</translation>
    </message>
    <message>
        <source>That counted as a decision.</source>
        <translation>개입 횟수가 하나 늘었습니다.</translation>
    </message>
    <message>
        <source>Counts as a decision</source>
        <translation>개입 횟수에 포함됩니다</translation>
    </message>
    <message>
        <source>Korean (CP949)</source>
        <translation>한국어(CP949)</translation>
    </message>
    <message>
        <source>Western (CP437)</source>
        <translation>서유럽어(CP437)</translation>
    </message>
    <message>
        <source>Western (Latin-1)</source>
        <translation>서유럽어(Latin-1)</translation>
    </message>
    <message>
        <source>%1 contains null bytes.</source>
        <translation>%1 파일에 널 바이트가 들어 있습니다.</translation>
    </message>
    <message>
        <source>Your progress file was damaged, so its backup was loaded.</source>
        <translation>진도 파일이 손상되어 백업을 불러왔습니다.</translation>
    </message>
    <message>
        <source>Your progress file was damaged and has no intact backup. Answers may be missing.</source>
        <translation>진도 파일이 손상되었고 온전한 백업도 없습니다. 답이 빠져 있을 수 있습니다.</translation>
    </message>
    <message>
        <source>%1 has a missing or invalid field, or exceeds a limit: %2 lessons, %3 answers per lesson, %4 characters per answer, or %5 characters of code.</source>
        <translation>%1 파일에 빠지거나 잘못된 필드가 있거나, 한도(수업 %2개, 수업당 답 %3개, 답당 %4자, 코드 %5자)를 넘었습니다.</translation>
    </message>
    <message>
        <source>retries</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>requests that a client gave up on</source>
        <translation>클라이언트가 포기한 요청</translation>
    </message>
    <message>
        <source>backoff from %1</source>
        <translation>백오프 %1부터</translation>
    </message>
    <message>
        <source>no backoff</source>
        <translation>백오프 없음</translation>
    </message>
    <message>
        <source>attempt limit: %1</source>
        <translation>최대 %1번 시도</translation>
    </message>
    <message>
        <source>Separate processes keep calling `relay`.</source>
        <translation>별도의 전달 프로세스들이 `relay`를 계속 호출합니다.</translation>
    </message>
    <message>
        <source>The email service deduplicates by `message_id`.</source>
        <translation>메일 서비스는 `message_id`로 중복을 제거합니다.</translation>
    </message>
    <message>
        <source>The email service does not deduplicate.</source>
        <translation>메일 서비스는 중복을 제거하지 않습니다.</translation>
    </message>
    <message>
        <source>`charge` deduplicates by its second argument, if there is one, and never forgets such a key.</source>
        <translation>`charge`는 두 번째 인자가 있으면 그 키로 중복을 제거하며, 키를 영구히 보관합니다.</translation>
    </message>
    <message>
        <source>The workers share the cache, which runs on another machine.</source>
        <translation>캐시는 다른 컴퓨터에 있고, 모든 worker가 함께 씁니다.</translation>
    </message>
    <message>
        <source>survives</source>
        <translation>견딤</translation>
    </message>
    <message>
        <source>fails</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>fails if killed %1</source>
        <translation>실패 (종료 지점: %1)</translation>
    </message>
</context>
<context>
    <name>LevelGrid</name>
    <message>
        <source>inside a commit</source>
        <translation>커밋 도중</translation>
    </message>
</context>
<context>
    <name>LevelGridHeadline</name>
    <message>
        <source>Comparing the synchronous levels…</source>
        <translation>synchronous 수준을 비교하는 중…</translation>
    </message>
    <message>
        <source>No kill point is unsafe at any level.</source>
        <translation>어느 수준에서도 실패하는 종료 지점이 없습니다.</translation>
    </message>
    <message>
        <source>A kill is unsafe at %1 of %2 kill points.</source>
        <translation>강제 종료 시 종료 지점 %2개 중 %1개가 안전하지 않습니다.</translation>
    </message>
    <message>
        <source>The synchronous level does not change the outcome of a kill.</source>
        <translation>synchronous 수준은 강제 종료의 결과를 바꾸지 않습니다.</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>No failure, but not every case is shown to be safe.</source>
        <translation>실패는 없지만 안전을 확인하지 못한 경우가 있습니다.</translation>
    </message>
    <message>
        <source>Click a grey cell to see what is missing.</source>
        <translation>회색 칸을 클릭하면 무엇이 빠졌는지 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>A kill is unsafe too, and no synchronous level changes that.</source>
        <translation>강제 종료에도 안전하지 않으며, 이는 synchronous 수준과 무관합니다.</translation>
    </message>
    <message>
        <source>In %1 mode, a power cut is unsafe at %2.</source>
        <translation>%1 모드의 %2 수준은 전원 차단에 안전하지 않습니다.</translation>
    </message>
    <message>
        <source>A kill is unsafe at %1 of %2 kill points, at every level.</source>
        <translation>강제 종료는 수준과 관계없이 종료 지점 %2곳 중 %1곳에서 위험합니다.</translation>
    </message>
    <message>
        <source>Only kills and power cuts were tested.</source>
        <translation>강제 종료와 전원 차단만 테스트했습니다.</translation>
    </message>
    <message>
        <source>The lowest level that is safe at every cut is %1.</source>
        <translation>어느 시점에 전원이 끊겨도 안전한 가장 낮은 수준은 %1입니다.</translation>
    </message>
    <message>
        <source>No kill point is unsafe for a kill, but even %1 has an unsafe power cut.</source>
        <translation>강제 종료에는 모든 지점에서 안전하지만, 전원 차단에는 %1 수준에서도 안전하지 않은 지점이 있습니다.</translation>
    </message>
    <message>
        <source>The Durability page compares this mode with WAL.</source>
        <translation>지속성 페이지에서 이 모드를 WAL과 비교할 수 있습니다.</translation>
    </message>
    <message>
        <source>At %1, it loses none, and does no more harm than a kill.</source>
        <translation>%1 수준에서는 커밋이 유실되지 않고, 강제 종료보다 큰 피해도 없습니다.</translation>
    </message>
    <message>
        <source>In %1 mode, a power cut can lose commits below %2.</source>
        <translation>%1 모드의 %2 미만에서는 전원 차단으로 커밋이 유실될 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>Manual</name>
    <message>
        <source>Shortcut</source>
        <translation>단축키</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>동작</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>단축키</translation>
    </message>
    <message>
        <source>Press Alt and the underlined letter to open a menu. Tab moves to the next control.</source>
        <translation>Alt와 밑줄 친 글자를 함께 누르면 메뉴가 열립니다. Tab을 누르면 다음 항목으로 이동합니다.</translation>
    </message>
    <message>
        <source>In “Edit steps”, the arrow keys select a step, Ctrl and an arrow key move it, and Delete removes it. Tab moves to the available steps, and Space adds one.</source>
        <translation>‘단계 편집’에서는 화살표 키로 단계를 선택하고, Ctrl+화살표 키로 옮기고, Delete로 삭제합니다. Tab을 눌러 단계 목록으로 이동한 뒤 Space로 추가합니다.</translation>
    </message>
    <message>
        <source>In this window, Ctrl+F searches the manual, Enter goes to the next match, and Escape closes the window.</source>
        <translation>이 창에서는 Ctrl+F로 설명서를 검색하고, Enter로 다음 결과로 이동하고, Escape로 창을 닫습니다.</translation>
    </message>
    <message>
        <source>The arrow keys move the kill point, step through the trace, or move between table cells. Enter opens the selected cell.</source>
        <translation>화살표 키로 종료 지점을 옮기거나 트레이스와 표 안에서 이동합니다. Enter를 누르면 선택한 칸이 열립니다.</translation>
    </message>
    <message>
        <source>For everyone</source>
        <translation>공통</translation>
    </message>
    <message>
        <source>For students</source>
        <translation>학생용</translation>
    </message>
    <message>
        <source>For teachers</source>
        <translation>교사용</translation>
    </message>
    <message>
        <source>For script authors</source>
        <translation>스크립트 작성자용</translation>
    </message>
    <message>
        <source>For contributors</source>
        <translation>기여자용</translation>
    </message>
    <message>
        <source>In the Lab, F7 or Ctrl+D lists the actions on the diagram, and Ctrl+H covers the server. In a paused race, Alt+1 to Alt+9 step that worker.</source>
        <translation>실험실에서 F7이나 Ctrl+D를 누르면 구성도의 조작 목록이 열리고, Ctrl+H를 누르면 서버가 가려집니다. 일시 정지한 경쟁에서 Alt+1부터 Alt+9까지의 키는 그 번호의 worker를 한 단계 진행합니다.</translation>
    </message>
</context>
<context>
    <name>ManualView</name>
    <message>
        <source>%1, link</source>
        <translation>%1, 링크</translation>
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
    <name>OutcomeTable</name>
    <message>
        <source>emails: %1</source>
        <translation>메일 %1통</translation>
    </message>
    <message>
        <source>charges: %1</source>
        <translation>결제 %1건</translation>
    </message>
    <message>
        <source>case</source>
        <translation>경우</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>after the restart</source>
        <translation>재시작 직후</translation>
    </message>
    <message>
        <source>just after the kill</source>
        <translation>종료 직후</translation>
    </message>
    <message>
        <source>at the end</source>
        <translation>실행 종료 시</translation>
    </message>
    <message>
        <source>after the retry</source>
        <translation>재시도 뒤</translation>
    </message>
    <message>
        <source>no crash</source>
        <translation>장애 없음</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>jobs · records</source>
        <translation>작업 · 기록</translation>
    </message>
    <message>
        <source>interleavings</source>
        <translation>실행 순서</translation>
    </message>
    <message>
        <source>locking</source>
        <translation>잠금</translation>
    </message>
    <message>
        <source>deadlock</source>
        <translation>교착 상태</translation>
    </message>
    <message>
        <source>a client received BUSY</source>
        <translation>BUSY를 받은 클라이언트가 있음</translation>
    </message>
    <message>
        <source>no deadlock, no BUSY reply</source>
        <translation>교착 상태 없음, BUSY를 받은 클라이언트 없음</translation>
    </message>
</context>
<context>
    <name>Pandoc</name>
    <message>
        <source>Pandoc failed, so nothing was written: %1</source>
        <translation>Pandoc이 실패해 아무것도 저장하지 않았습니다: %1</translation>
    </message>
    <message>
        <source>it did not finish in %1 minutes</source>
        <translation>%1분 안에 끝나지 않았습니다</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>종료 코드 %1</translation>
    </message>
    <message>
        <source>it produced no document</source>
        <translation>문서가 만들어지지 않았습니다</translation>
    </message>
    <message>
        <source>Exporting to PowerPoint or Word needs Pandoc, a free converter. Install it from https://pandoc.org/installing.html (on Debian or Ubuntu: sudo apt install pandoc), and export again.</source>
        <translation>PowerPoint나 Word로 내보내려면 무료 변환 프로그램인 Pandoc이 필요합니다. https://pandoc.org/installing.html 에서 설치한 뒤 다시 내보내세요(Debian, Ubuntu: sudo apt install pandoc).</translation>
    </message>
    <message>
        <source>The installed Pandoc lacks a layout that this export needs. Install version 2.15 or later from pandoc.org, or export the notes as Markdown.</source>
        <translation>설치된 Pandoc에는 이 내보내기에 필요한 레이아웃이 없습니다. pandoc.org에서 2.15 이상 버전을 설치하거나, 노트를 Markdown으로 내보내세요.</translation>
    </message>
    <message>
        <source>Pandoc %1 is too old for this export. Install version %2 or later from https://pandoc.org/installing.html, and export again.</source>
        <translation>Pandoc %1 버전은 너무 오래되어 내보낼 수 없습니다. https://pandoc.org/installing.html에서 %2 이상 버전을 설치한 뒤 다시 내보내세요.</translation>
    </message>
</context>
<context>
    <name>Platform</name>
    <message>
        <source>too many processes: %1</source>
        <translation>프로세스가 너무 많음: %1</translation>
    </message>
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
    <name>PlaybackMark</name>
    <message>
        <source>process %1</source>
        <translation>프로세스 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>was paused here</source>
        <translation>여기서 일시 정지됨</translation>
    </message>
    <message>
        <source>waited here</source>
        <translation>여기서 대기함</translation>
    </message>
    <message>
        <source>committed here</source>
        <translation>여기서 커밋함</translation>
    </message>
    <message>
        <source>replied %1</source>
        <translation>%1 응답</translation>
    </message>
    <message>
        <source>the power cut undid this commit</source>
        <translation>전원 차단으로 이 커밋이 사라짐</translation>
    </message>
    <message>
        <source>the test injected an error here: %1</source>
        <translation>테스트가 여기에 주입한 오류: %1</translation>
    </message>
    <message>
        <source>killed before line %1</source>
        <translation>%1번 줄 직전에 강제 종료됨</translation>
    </message>
    <message>
        <source>this line causes the failure</source>
        <translation>이 줄이 실패의 원인</translation>
    </message>
    <message>
        <source>the failure shows here</source>
        <translation>여기서 실패가 드러남</translation>
    </message>
</context>
<context>
    <name>PlaybackRun</name>
    <message>
        <source>job %1 is missing</source>
        <translation>작업 #%1 유실</translation>
    </message>
    <message>
        <source>Line %1 · %2</source>
        <translation>%1번 줄 · %2</translation>
    </message>
    <message>
        <source>key expires</source>
        <translation>키 만료</translation>
    </message>
    <message>
        <source>no such table</source>
        <translation>테이블 없음</translation>
    </message>
</context>
<context>
    <name>PowerCut</name>
    <message>
        <source>kept</source>
        <translation>유지</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>롤백</translation>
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
        <source>nothing lost</source>
        <translation>유실 없음</translation>
    </message>
    <message>
        <source>last acknowledged commits can be lost</source>
        <translation>성공 응답한 마지막 커밋이 유실될 수 있음</translation>
    </message>
    <message>
        <source>These times are unreliable: with journal %1, %2 measured faster than %3 although it does at least as much work. Measure again when the computer is idle.</source>
        <translation>측정값을 신뢰할 수 없습니다. 저널 %1에서 %2 수준은 작업량이 %3 수준 이상인데도 더 빠르게 측정되었습니다. 컴퓨터가 유휴 상태일 때 다시 측정하세요.</translation>
    </message>
    <message>
        <source>The journal still exists because its deletion had not reached the disk, so SQLite rolls back the transaction.</source>
        <translation>저널 삭제가 디스크에 반영되지 않아 저널이 남아 있으므로 SQLite가 트랜잭션을 롤백합니다.</translation>
    </message>
    <message>
        <source>synchronous=EXTRA prevents this: COMMIT returns only after the deletion is durable too.</source>
        <translation>synchronous=EXTRA로 이를 막을 수 있습니다. 저널 삭제의 지속성까지 보장된 뒤에 COMMIT이 반환되기 때문입니다.</translation>
    </message>
    <message>
        <source>cancelled; disk states tested: %1</source>
        <translation>취소됨(테스트한 디스크 상태 %1개)</translation>
    </message>
    <message>
        <source>all possible disk states tested: %1</source>
        <translation>가능한 디스크 상태를 모두 테스트(%1개)</translation>
    </message>
    <message>
        <source>sampled: %1 of at most %2 disk states (seed %3)</source>
        <translation>표본: 디스크 상태 최대 %2개 중 %1개(시드 %3)</translation>
    </message>
    <message>
        <source>can corrupt the database</source>
        <translation>데이터베이스가 손상될 수 있음</translation>
    </message>
    <message>
        <source>Simulated with a disk model; nothing is switched off. The disk states are possible outcomes, and their counts are not probabilities.</source>
        <translation>실제로 전원을 끄지 않고 디스크 모델로 시뮬레이션한 결과입니다. 디스크 상태는 가능한 결과일 뿐이며, 그 개수는 확률이 아닙니다.</translation>
    </message>
</context>
<context>
    <name>PowerCutOutcomes</name>
    <message>
        <source>No committed row was lost.</source>
        <translation>커밋된 행은 하나도 유실되지 않았습니다.</translation>
    </message>
    <message>
        <source>The commit was not durable, but the OS happened to write it back before the cut.</source>
        <translation>커밋의 지속성은 보장되지 않았지만, 차단 전에 운영체제가 마침 디스크에 반영했습니다.</translation>
    </message>
    <message>
        <source>Rows of the unfinished commit reached the disk and survived.</source>
        <translation>끝나지 않은 커밋의 행이 디스크에 반영되어 남았습니다.</translation>
    </message>
    <message>
        <source>The committed rows were only in the page cache, so they never reached the disk.</source>
        <translation>커밋된 행이 페이지 캐시에만 있어서 디스크에 반영되지 못했습니다.</translation>
    </message>
    <message>
        <source>Only some of the unsynced pages reached the disk, so committed changes were lost.</source>
        <translation>동기화되지 않은 페이지 중 일부만 디스크에 반영되어 커밋된 변경이 유실되었습니다.</translation>
    </message>
    <message>
        <source>The journal was still on disk after the restart, so SQLite rolled the commit back.</source>
        <translation>재시작 후에도 저널이 디스크에 남아 있어서 SQLite가 커밋을 롤백했습니다.</translation>
    </message>
    <message>
        <source>Only part of the unsynced writes reached the disk, which corrupted the database.</source>
        <translation>동기화되지 않은 쓰기 중 일부만 디스크에 반영되어 데이터베이스가 손상되었습니다.</translation>
    </message>
    <message>
        <source>After the restart: jobs %1, records %2. At the end: jobs %3, records %4.</source>
        <translation>재시작 직후: 작업 %1개, 완료 기록 %2개. 최종: 작업 %3개, 완료 기록 %4개.</translation>
    </message>
    <message>
        <source>A sample of the possible disk states was tested (%L1); other outcomes may exist.</source>
        <translation>가능한 디스크 상태 중 일부(%L1개)만 검사했으므로 다른 결과도 있을 수 있습니다.</translation>
    </message>
    <message>
        <source>Every disk state that the model allows was tested (%L1).</source>
        <translation>모델이 허용하는 디스크 상태(%L1개)를 모두 검사했습니다.</translation>
    </message>
    <message>
        <source>These are possible outcomes, not probabilities.</source>
        <translation>가능한 결과를 나열한 것이며 확률이 아닙니다.</translation>
    </message>
    <message>
        <source>at least one request not done</source>
        <translation>처리되지 않은 요청 있음</translation>
    </message>
    <message>
        <source>Nothing had been committed yet, so durability was not tested.</source>
        <translation>아직 커밋된 내용이 없어 지속성은 테스트하지 못했습니다.</translation>
    </message>
    <message>
        <source>worst of %1 outcomes found</source>
        <translation>발견한 결과 %1가지 중 최악</translation>
    </message>
    <message>
        <source>worst of %1 outcomes</source>
        <translation>결과 %1가지 중 최악</translation>
    </message>
    <message>
        <source>one of %1 outcomes found</source>
        <translation>발견한 결과 %1가지 중 하나</translation>
    </message>
    <message>
        <source>one of %1 outcomes</source>
        <translation>결과 %1가지 중 하나</translation>
    </message>
    <message>
        <source>%1 with synchronous=%2</source>
        <translation>%1 모드, synchronous=%2</translation>
    </message>
    <message>
        <source>Simulated power cut, %1.</source>
        <translation>전원 차단 시뮬레이션(%1).</translation>
    </message>
    <message>
        <source>commits kept</source>
        <translation>커밋 보존</translation>
    </message>
    <message>
        <source>written in time</source>
        <translation>제때 기록됨</translation>
    </message>
    <message>
        <source>unfinished commit kept</source>
        <translation>진행 중이던 커밋 보존</translation>
    </message>
    <message>
        <source>pages not written</source>
        <translation>페이지 미기록</translation>
    </message>
    <message>
        <source>pages partly written</source>
        <translation>페이지 일부만 기록</translation>
    </message>
    <message>
        <source>journal came back</source>
        <translation>저널이 되살아남</translation>
    </message>
    <message>
        <source>partial writes</source>
        <translation>일부만 기록됨</translation>
    </message>
</context>
<context>
    <name>Prediction</name>
    <message>
        <source>2 or more</source>
        <translation>2 이상</translation>
    </message>
    <message>
        <source>Votes for %1: %2</source>
        <translation>거수 – %1: %2</translation>
    </message>
    <message>
        <source>for %1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>You predicted %1. Correct!</source>
        <translation>예측한 대로 %1입니다.</translation>
    </message>
    <message>
        <source>You predicted %1; the result is %2.</source>
        <translation>예측은 %1, 결과는 %2입니다.</translation>
    </message>
    <message>
        <source>Emails: %1</source>
        <translation>메일 수: %1</translation>
    </message>
    <message>
        <source>Charges: %1</source>
        <translation>결제 횟수: %1</translation>
    </message>
    <message>
        <source>You predicted %1, but the database is corrupt.</source>
        <translation>예측: %1. 하지만 데이터베이스가 손상되었습니다.</translation>
    </message>
    <message>
        <source>Client %1: %2</source>
        <translation>클라이언트 %1: %2</translation>
    </message>
    <message>
        <source>other</source>
        <translation>기타</translation>
    </message>
    <message>
        <source>no crash</source>
        <translation>장애 없음</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>(jobs, records) right after the crash:</source>
        <translation>장애 직후의 (작업, 완료 기록):</translation>
    </message>
    <message>
        <source>Answer:</source>
        <translation>정답:</translation>
    </message>
    <message>
        <source>Last reply:</source>
        <translation>마지막 응답:</translation>
    </message>
    <message>
        <source>Worst outcome:</source>
        <translation>최악의 결과:</translation>
    </message>
    <message>
        <source>Emails delivered:</source>
        <translation>전달된 메일 수:</translation>
    </message>
    <message>
        <source>Charges:</source>
        <translation>결제 횟수:</translation>
    </message>
    <message>
        <source>Jobs in the end:</source>
        <translation>최종 작업 수:</translation>
    </message>
    <message>
        <source>Jobs in the worst case:</source>
        <translation>최악의 경우 작업 수:</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>재시도한다</translation>
    </message>
    <message>
        <source>Do not retry</source>
        <translation>재시도하지 않는다</translation>
    </message>
    <message>
        <source>Your vote:</source>
        <translation>투표:</translation>
    </message>
</context>
<context>
    <name>Program</name>
    <message>
        <source>exit code %1</source>
        <translation>종료 코드 %1</translation>
    </message>
    <message>
        <source>it did not respond</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>The environment variable PYTHONHOME is set to “%1”, which does not contain the library of this Python. Unset it, then start Retry Lab again.</source>
        <translation>환경 변수 PYTHONHOME이 가리키는 “%1”에 이 Python의 라이브러리가 없습니다. 이 변수를 해제한 뒤 Retry Lab을 다시 시작하세요.</translation>
    </message>
    <message>
        <source>Program “%1” was not found. Check the name and path.</source>
        <translation>‘%1’: 프로그램을 찾을 수 없습니다. 이름과 경로를 확인하세요.</translation>
    </message>
    <message>
        <source>No program was specified. Enter the command that starts it.</source>
        <translation>프로그램을 지정하지 않았습니다. 실행 명령을 입력하세요.</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>The program exited without replying.</source>
        <translation>프로그램이 응답 없이 종료되었습니다.</translation>
    </message>
    <message>
        <source>The program exited with code %1 without replying.</source>
        <translation>프로그램이 응답 없이 종료되었습니다(종료 코드 %1).</translation>
    </message>
    <message>
        <source>The program crashed (%1).</source>
        <translation>프로그램이 비정상 종료되었습니다(%1).</translation>
    </message>
    <message>
        <source>The program is a server listening for connections. To be tested, it must handle one request and exit.</source>
        <translation>연결을 기다리는 서버 프로그램입니다. 요청 하나를 처리하고 종료하는 프로그램만 테스트할 수 있습니다.</translation>
    </message>
    <message>
        <source>The program timed out: it was still running after %1 s.</source>
        <translation>타임아웃: 프로그램이 %1초가 지나도 종료되지 않았습니다.</translation>
    </message>
    <message>
        <source>The program wrote too much data for a single request.</source>
        <translation>프로그램이 요청 하나에 너무 많은 데이터를 썼습니다.</translation>
    </message>
    <message>
        <source>The program started too many processes.</source>
        <translation>프로그램이 프로세스를 너무 많이 만들었습니다.</translation>
    </message>
    <message>
        <source>The program was built for a different architecture than Retry Lab (32-bit, for example).</source>
        <translation>Retry Lab과 다른 아키텍처(예: 32비트)용으로 빌드된 프로그램입니다.</translation>
    </message>
    <message>
        <source>The program was stopped.</source>
        <translation>프로그램이 중단되었습니다.</translation>
    </message>
    <message>
        <source>Power cuts were simulated with a disk model (cut points: %1, disk states: %2).</source>
        <translation>디스크 모델로 전원 차단을 시뮬레이션했습니다(차단 시점 %1개, 디스크 상태 %2가지).</translation>
    </message>
    <message>
        <source>The program also appends to these files, which were not restored: %1</source>
        <translation>프로그램이 다음 파일에도 내용을 덧붙입니다. 이 파일들은 복원하지 않았습니다: %1</translation>
    </message>
    <message>
        <source>It must print a line with NEW n, REPLAY n or PAYLOAD_CONFLICT.</source>
        <translation>NEW n, REPLAY n, PAYLOAD_CONFLICT 중 하나를 한 줄로 출력해야 합니다.</translation>
    </message>
    <message>
        <source>Output: “%1”</source>
        <translation>출력: ‘%1’</translation>
    </message>
    <message>
        <source>The program replied but never modified the SQLite file passed as its first argument.</source>
        <translation>프로그램이 응답했지만 첫 번째 인수로 받은 SQLite 파일을 변경하지 않았습니다.</translation>
    </message>
    <message>
        <source>The program also writes to files that cannot be restored after a kill: %1. Store all state in the file passed as the first argument, or in the same directory.</source>
        <translation>프로그램이 강제 종료 후 복원할 수 없는 파일에도 씁니다: %1. 모든 상태를 첫 번째 인수로 받은 파일이나 같은 디렉터리에 저장하세요.</translation>
    </message>
    <message>
        <source>Error output: “%1”</source>
        <translation>오류 출력: ‘%1’</translation>
    </message>
    <message>
        <source>Jobs: unreadable</source>
        <translation>작업: 읽을 수 없음</translation>
    </message>
    <message>
        <source>Jobs: none</source>
        <translation>작업: 없음</translation>
    </message>
    <message>
        <source>Jobs: %1</source>
        <translation>작업: %1</translation>
    </message>
    <message>
        <source>The power fails after the reply (simulated).</source>
        <translation>응답한 뒤 전원이 차단됩니다(시뮬레이션).</translation>
    </message>
    <message>
        <source>The power fails before the reply (simulated).</source>
        <translation>응답하기 전에 전원이 차단됩니다(시뮬레이션).</translation>
    </message>
    <message>
        <source>The process is killed before this operation: %1.</source>
        <translation>다음 연산 직전에 프로세스가 강제 종료됩니다: %1.</translation>
    </message>
    <message>
        <source>The process is killed.</source>
        <translation>프로세스가 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The process finishes, but its reply is lost.</source>
        <translation>프로세스는 처리를 마치지만 응답이 유실됩니다.</translation>
    </message>
    <message>
        <source>This operation fails because the disk is full: %1.</source>
        <translation>디스크 공간이 부족해 다음 연산이 실패합니다: %1.</translation>
    </message>
    <message>
        <source>A write fails because the disk is full.</source>
        <translation>디스크 공간이 부족해 쓰기 하나가 실패합니다.</translation>
    </message>
    <message>
        <source>Every write fails because the disk is full.</source>
        <translation>디스크 공간이 부족해 모든 쓰기가 실패합니다.</translation>
    </message>
    <message>
        <source>The process is paused just before it requests a lock.</source>
        <translation>프로세스가 잠금을 요청하기 직전에 일시 정지됩니다.</translation>
    </message>
    <message>
        <source>The process stalls for an hour just before it requests a lock.</source>
        <translation>프로세스가 잠금을 요청하기 직전에 한 시간 동안 멈춥니다.</translation>
    </message>
    <message>
        <source>no final reply (output: %1)</source>
        <translation>최종 응답 없음(출력: %1)</translation>
    </message>
    <message>
        <source>An hour passes.</source>
        <translation>한 시간이 지납니다.</translation>
    </message>
    <message>
        <source>Request %1</source>
        <translation>요청 %1</translation>
    </message>
    <message>
        <source>Reply: %1</source>
        <translation>응답: %1</translation>
    </message>
    <message>
        <source>NEW with the ID of a new job</source>
        <translation>NEW와 새 작업의 번호</translation>
    </message>
    <message>
        <source>NEW or REPLAY with the ID of this request’s job</source>
        <translation>NEW 또는 REPLAY와 이 요청의 작업 번호</translation>
    </message>
    <message>
        <source>job %1 with payload %2, as acknowledged</source>
        <translation>응답한 대로 작업 %1 존재(내용 %2)</translation>
    </message>
    <message>
        <source>at most one job per key, with the request’s payload</source>
        <translation>키마다 작업은 최대 하나이고, 내용은 요청과 같음</translation>
    </message>
    <message>
        <source>a readable database</source>
        <translation>읽을 수 있는 데이터베이스</translation>
    </message>
    <message>
        <source>SQLite cannot read the jobs table, or its integrity check fails</source>
        <translation>SQLite가 jobs 테이블을 읽지 못하거나 무결성 검사에 실패함</translation>
    </message>
    <message>
        <source>no job %1</source>
        <translation>작업 %1 없음</translation>
    </message>
    <message>
        <source>job %1 with payload %2</source>
        <translation>작업 %1(내용 %2)</translation>
    </message>
    <message>
        <source>Expected: %1</source>
        <translation>기대한 결과: %1</translation>
    </message>
    <message>
        <source>Actual: %1</source>
        <translation>실제 결과: %1</translation>
    </message>
    <message>
        <source>Error output:</source>
        <translation>오류 출력:</translation>
    </message>
    <message>
        <source>See the lesson “%1”.</source>
        <translation>관련 수업: “%1”</translation>
    </message>
    <message>
        <source>another seccomp listener is active; on WSL 2, turn off mirrored networking</source>
        <translation>다른 seccomp 리스너가 실행 중입니다. WSL 2에서는 미러링 네트워킹을 끄세요</translation>
    </message>
    <message>
        <source>A new request creates one job</source>
        <translation>새 요청은 작업을 하나 만든다</translation>
    </message>
    <message>
        <source>A retry replays the result</source>
        <translation>재시도에는 저장된 결과를 돌려준다</translation>
    </message>
    <message>
        <source>Each request ID has its own job</source>
        <translation>요청 번호마다 작업이 따로 생긴다</translation>
    </message>
    <message>
        <source>Each scope has its own request IDs</source>
        <translation>요청 번호는 scope마다 따로 관리된다</translation>
    </message>
    <message>
        <source>Similar keys stay distinct</source>
        <translation>비슷한 키를 구별한다</translation>
    </message>
    <message>
        <source>A different payload is a conflict</source>
        <translation>요청 내용이 다르면 충돌이다</translation>
    </message>
    <message>
        <source>A similar payload is a conflict too</source>
        <translation>요청 내용이 조금만 달라도 충돌이다</translation>
    </message>
    <message>
        <source>A retry after a crash leaves one job</source>
        <translation>비정상 종료 후 재시도해도 작업은 하나다</translation>
    </message>
    <message>
        <source>A write error loses nothing</source>
        <translation>쓰기 오류가 나도 유실이 없다</translation>
    </message>
    <message>
        <source>Crashes among other requests are safe</source>
        <translation>여러 요청 사이에 비정상 종료되어도 안전하다</translation>
    </message>
    <message>
        <source>Concurrent copies create one job</source>
        <translation>같은 요청이 동시에 와도 작업은 하나다</translation>
    </message>
    <message>
        <source>Concurrent payloads conflict</source>
        <translation>동시에 온 요청도 내용이 다르면 충돌이다</translation>
    </message>
    <message>
        <source>Concurrent requests get their own jobs</source>
        <translation>서로 다른 요청이 동시에 오면 작업이 각각 생긴다</translation>
    </message>
    <message>
        <source>Random mixes of requests and faults are safe</source>
        <translation>요청과 장애를 무작위로 섞어도 안전하다</translation>
    </message>
    <message>
        <source>A power cut loses no acknowledged job</source>
        <translation>전원이 차단되어도 응답한 작업은 남는다</translation>
    </message>
    <message>
        <source>result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>check</source>
        <translation>검사</translation>
    </message>
    <message>
        <source>property</source>
        <translation>확인하는 성질</translation>
    </message>
    <message>
        <source>Not run: %1. %2</source>
        <translation>실행하지 않은 검사: %1. %2</translation>
    </message>
    <message>
        <source>Testing stopped before this check.</source>
        <translation>이 검사를 하기 전에 테스트가 중단되었습니다.</translation>
    </message>
    <message>
        <source>“%1” must pass first.</source>
        <translation>먼저 “%1” 검사를 통과해야 합니다.</translation>
    </message>
    <message>
        <source>The program’s clock cannot be moved, for example because it is statically linked or written in Go.</source>
        <translation>프로그램의 시계를 앞당길 수 없습니다. 정적으로 링크했거나 Go로 작성한 프로그램 등이 이에 해당합니다.</translation>
    </message>
    <message>
        <source>After a fault, the program does not reply. It may be waiting for a lease to expire, but its clock cannot be moved to find out.</source>
        <translation>장애가 난 뒤 프로그램이 응답하지 않습니다. 임대 만료를 기다리는 중일 수 있지만, 시계를 앞당길 수 없어 확인하지 못했습니다.</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>통과</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>not run</source>
        <translation>미실행</translation>
    </message>
    <message>
        <source>No failure. Histories tested: %1.</source>
        <translation>실패가 없습니다. 테스트한 실행 이력: %1개.</translation>
    </message>
    <message>
        <source>Failure: %1</source>
        <translation>실패: %1</translation>
    </message>
    <message>
        <source>%1 passed, %2 failed, %3 not run.</source>
        <translation>통과 %1개, 실패 %2개, 미실행 %3개.</translation>
    </message>
    <message>
        <source>Start with “%1”.</source>
        <translation>“%1” 검사부터 해결하세요.</translation>
    </message>
    <message>
        <source>%1 hours pass.</source>
        <translation>%1시간이 지납니다.</translation>
    </message>
    <message>
        <source>%1 (first process)</source>
        <translation>%1(첫 번째 프로세스)</translation>
    </message>
    <message>
        <source>%1 (second process)</source>
        <translation>%1(두 번째 프로세스)</translation>
    </message>
    <message>
        <source>job %1 with payload %2, which no reply accounts for</source>
        <translation>어떤 응답에도 해당하지 않는 작업 %1(내용 %2)</translation>
    </message>
    <message>
        <source>A retry 23 hours later is replayed</source>
        <translation>23시간 뒤의 재시도에도 저장된 결과를 돌려준다</translation>
    </message>
    <message>
        <source>A worker may stall for an hour</source>
        <translation>worker가 한 시간 멈춰도 안전하다</translation>
    </message>
    <message>
        <source>This check was not requested.</source>
        <translation>이 검사는 선택하지 않았습니다.</translation>
    </message>
    <message>
        <source>“%1…%2” (%3 characters)</source>
        <translation>“%1…%2”(%3자)</translation>
    </message>
    <message>
        <source>The process holds no file lock, and is paused before this operation: %1.</source>
        <translation>프로세스가 파일 잠금 없이 다음 연산 직전에 일시 정지됩니다: %1.</translation>
    </message>
    <message>
        <source>The process holds no file lock, and stalls for an hour before this operation: %1.</source>
        <translation>프로세스가 파일 잠금 없이 다음 연산 직전에 한 시간 동안 멈춥니다: %1.</translation>
    </message>
    <message>
        <source>The program makes no system call at which this fault could be injected.</source>
        <translation>프로그램에 이 장애를 주입할 수 있는 시스템 호출이 없습니다.</translation>
    </message>
    <message>
        <source>No failure. Every simulated power cut leaves the same rows as a kill, and the program recovers from those.</source>
        <translation>실패가 없습니다. 시뮬레이션한 모든 전원 차단은 프로세스 종료와 같은 행을 남기며, 프로그램은 그 상태에서 복구합니다.</translation>
    </message>
    <message>
        <source>Some checks could not be decided. %1</source>
        <translation>일부 검사를 판정하지 못했습니다. %1</translation>
    </message>
    <message>
        <source>Feedback for %1</source>
        <translation>%1 학생의 피드백</translation>
    </message>
    <message>
        <source>Student</source>
        <translation>학생</translation>
    </message>
    <message>
        <source>Score</source>
        <translation>점수</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>비고</translation>
    </message>
    <message>
        <source>The build timed out.</source>
        <translation>빌드가 제한 시간을 넘겼습니다.</translation>
    </message>
    <message>
        <source>The build printed too much output.</source>
        <translation>빌드의 출력이 너무 많습니다.</translation>
    </message>
    <message>
        <source>The build was stopped.</source>
        <translation>빌드를 중단했습니다.</translation>
    </message>
    <message>
        <source>The build failed.</source>
        <translation>빌드에 실패했습니다.</translation>
    </message>
    <message>
        <source>The build failed: %1</source>
        <translation>빌드에 실패했습니다: %1</translation>
    </message>
    <message>
        <source>%1 was skipped: %2</source>
        <translation>%1 파일을 건너뛰었습니다: %2</translation>
    </message>
    <message>
        <source>No program was found.</source>
        <translation>프로그램을 찾지 못했습니다.</translation>
    </message>
    <message>
        <source>No program in the expected language was found.</source>
        <translation>지정된 언어로 작성한 프로그램을 찾지 못했습니다.</translation>
    </message>
    <message>
        <source>The main file %1 was not found.</source>
        <translation>메인 파일(%1)을 찾지 못했습니다.</translation>
    </message>
    <message>
        <source>The program could not be tested: %1</source>
        <translation>프로그램을 검사하지 못했습니다: %1</translation>
    </message>
    <message>
        <source>Claimed in the hand-in, but not confirmed: %1.</source>
        <translation>제출물에는 통과로 적혀 있지만 확인되지 않은 단계: %1.</translation>
    </message>
    <message>
        <source>Not run: %1.</source>
        <translation>실행하지 않은 검사: %1.</translation>
    </message>
    <message>
        <source>Main file: %1.</source>
        <translation>메인 파일: %1.</translation>
    </message>
    <message>
        <source>Stages passed: %1 of %2</source>
        <translation>%2개 단계 중 %1개 통과</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>요약</translation>
    </message>
    <message>
        <source>Build output</source>
        <translation>빌드 출력</translation>
    </message>
    <message>
        <source>Error output</source>
        <translation>오류 출력</translation>
    </message>
    <message>
        <source>The file exceeds the limit of %1 MB.</source>
        <translation>파일이 크기 제한(%1MB)을 넘습니다.</translation>
    </message>
    <message>
        <source>A request on the next day</source>
        <translation>다음 날 요청을 받으면</translation>
    </message>
    <message>
        <source>An unusual value</source>
        <translation>특수한 값을 받으면</translation>
    </message>
    <message>
        <source>A retry</source>
        <translation>재시도하면</translation>
    </message>
    <message>
        <source>A different payload</source>
        <translation>요청 내용이 다르면</translation>
    </message>
    <message>
        <source>A new request</source>
        <translation>새 요청을 받으면</translation>
    </message>
    <message>
        <source>A request with another key</source>
        <translation>다른 키로 요청하면</translation>
    </message>
    <message>
        <source>A crash during line %1</source>
        <translation>%1번 줄 실행 중에 비정상 종료되면</translation>
    </message>
    <message>
        <source>A crash before line %1</source>
        <translation>%1번 줄 직전에 비정상 종료되면</translation>
    </message>
    <message>
        <source>A crash</source>
        <translation>비정상 종료되면</translation>
    </message>
    <message>
        <source>A lost reply</source>
        <translation>응답이 유실되면</translation>
    </message>
    <message>
        <source>A full disk at line %1</source>
        <translation>%1번 줄에서 디스크가 가득 차면</translation>
    </message>
    <message>
        <source>A full disk</source>
        <translation>디스크가 가득 차면</translation>
    </message>
    <message>
        <source>A race at line %1</source>
        <translation>%1번 줄에서 다른 프로세스가 끼어들면</translation>
    </message>
    <message>
        <source>A race</source>
        <translation>다른 프로세스가 끼어들면</translation>
    </message>
    <message>
        <source>A long pause at line %1</source>
        <translation>%1번 줄에서 오래 멈추면</translation>
    </message>
    <message>
        <source>A long pause</source>
        <translation>오래 멈추면</translation>
    </message>
    <message>
        <source>A lock timeout at line %1</source>
        <translation>%1번 줄에서 잠금 타임아웃이 나면</translation>
    </message>
    <message>
        <source>A lock timeout</source>
        <translation>잠금 타임아웃이 나면</translation>
    </message>
    <message>
        <source>A power cut</source>
        <translation>전원이 끊기면</translation>
    </message>
    <message>
        <source>%1 leads to a wrong reply.</source>
        <translation>%1 잘못된 응답이 나옵니다.</translation>
    </message>
    <message>
        <source>%1 leaves the client without a final reply.</source>
        <translation>%1 클라이언트가 최종 응답을 받지 못합니다.</translation>
    </message>
    <message>
        <source>%1 creates a duplicate job.</source>
        <translation>%1 작업이 중복됩니다.</translation>
    </message>
    <message>
        <source>%1 corrupts the database.</source>
        <translation>%1 데이터베이스가 손상됩니다.</translation>
    </message>
    <message>
        <source>%1 leaves a job with the wrong payload.</source>
        <translation>%1 내용이 잘못된 작업이 남습니다.</translation>
    </message>
    <message>
        <source>%1 gets a reply, but no job.</source>
        <translation>%1 응답만 하고 작업은 남지 않습니다.</translation>
    </message>
    <message>
        <source>%1 loses an acknowledged job.</source>
        <translation>%1 이미 응답한 작업이 사라집니다.</translation>
    </message>
    <message>
        <source>Expected: %1. Actual: %2</source>
        <translation>기대한 결과: %1. 실제 결과: %2</translation>
    </message>
    <message>
        <source>The program never calls fsync on these files, so their contents are lost: %1</source>
        <translation>프로그램이 다음 파일에 fsync를 호출하지 않아 내용이 사라집니다: %1</translation>
    </message>
    <message>
        <source>COMMIT times out with “database is locked”, because another connection is reading. The transaction stays open.</source>
        <translation>다른 연결이 읽고 있어서 COMMIT이 “database is locked”로 타임아웃됩니다. 트랜잭션은 열린 채로 남습니다.</translation>
    </message>
    <message>
        <source>The statement fails with “database is locked”, because another connection has the write lock.</source>
        <translation>다른 연결이 쓰기 잠금을 잡고 있어서 SQL 문이 “database is locked”로 실패합니다.</translation>
    </message>
    <message>
        <source>A file lock is refused, because another process has it.</source>
        <translation>다른 프로세스가 파일 잠금을 잡고 있어서 잠금 요청이 거부됩니다.</translation>
    </message>
    <message>
        <source>The lock stays held until the program exits.</source>
        <translation>잠금은 프로그램이 종료될 때까지 풀리지 않습니다.</translation>
    </message>
    <message>
        <source>The lock is then released.</source>
        <translation>그 뒤 잠금이 풀립니다.</translation>
    </message>
    <message>
        <source>The lock is released after %1 timeouts.</source>
        <translation>타임아웃이 %1번 난 뒤 잠금이 풀립니다.</translation>
    </message>
    <message>
        <source>Output:</source>
        <translation>출력:</translation>
    </message>
    <message>
        <source>New files that it leaves: %1</source>
        <translation>새로 생긴 파일: %1</translation>
    </message>
    <message>
        <source>The server’s time zone is %1.</source>
        <translation>서버의 시간대는 %1입니다.</translation>
    </message>
    <message>
        <source>An argument that begins with “-” is data here, not an option.</source>
        <translation>여기서 “-”로 시작하는 인수는 옵션이 아니라 데이터입니다.</translation>
    </message>
    <message>
        <source>Store and compare all times in UTC.</source>
        <translation>시각은 모두 UTC로 저장하고 비교하세요.</translation>
    </message>
    <message>
        <source>The program timed out after %1 s of inactivity. It may be in an endless loop.</source>
        <translation>프로그램이 %1초 동안 아무 반응이 없어 타임아웃되었습니다. 무한 루프에 빠졌을 수 있습니다.</translation>
    </message>
    <message>
        <source>The program timed out: it was still waiting after %1 s of simulated time.</source>
        <translation>프로그램이 타임아웃되었습니다. 시뮬레이션 시간으로 %1초가 지나도록 계속 대기했습니다.</translation>
    </message>
    <message>
        <source>The program printed too much output for a single request: more than 1 MiB.</source>
        <translation>프로그램이 요청 하나에 1 MiB가 넘는 출력을 냈습니다.</translation>
    </message>
    <message>
        <source>stalls for an hour</source>
        <translation>한 시간 동안 정지</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>일시 정지</translation>
    </message>
    <message>
        <source>lock timeout</source>
        <translation>잠금 타임아웃</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>디스크 가득 참</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>커밋</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>대기</translation>
    </message>
    <message>
        <source>The process waits for a lock.</source>
        <translation>프로세스가 잠금을 기다립니다.</translation>
    </message>
    <message>
        <source>sleeps</source>
        <translation>sleep</translation>
    </message>
    <message>
        <source>The process sleeps.</source>
        <translation>프로세스가 sleep으로 쉽니다.</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>killed during this line</source>
        <translation>이 줄을 실행하는 중에 강제 종료됨</translation>
    </message>
    <message>
        <source>killed before this line</source>
        <translation>이 줄 직전에 강제 종료됨</translation>
    </message>
    <message>
        <source>reply lost</source>
        <translation>응답 유실</translation>
    </message>
    <message>
        <source>+%1 h</source>
        <translation>+%1시간</translation>
    </message>
    <message>
        <source>These are the committed rows now.</source>
        <translation>지금 커밋되어 있는 행입니다.</translation>
    </message>
    <message>
        <source>same request</source>
        <translation>같은 요청</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>같은 요청 재시도</translation>
    </message>
    <message>
        <source>A transaction commits.</source>
        <translation>트랜잭션이 커밋됩니다.</translation>
    </message>
    <message>
        <source>This system does not permit tracing its system calls (%1).</source>
        <translation>이 시스템은 시스템 호출 추적을 허용하지 않습니다(%1).</translation>
    </message>
    <message>
        <source>Empty, long and unusual text is preserved</source>
        <translation>빈 값, 긴 값, 특수 문자가 보존된다</translation>
    </message>
    <message>
        <source>A lock timeout loses nothing</source>
        <translation>잠금 타임아웃이 나도 유실이 없다</translation>
    </message>
    <message>
        <source>“%1” is not executable. Put its interpreter before it in the command, or run: %2</source>
        <translation>“%1” 파일은 실행할 수 없습니다. 명령 앞에 인터프리터를 적거나 다음을 실행하세요: %2</translation>
    </message>
    <message>
        <source>“%1” is not executable. Compile it, then test the result: %2</source>
        <translation>“%1” 파일은 실행할 수 없습니다. 컴파일한 뒤 그 결과를 테스트하세요: %2</translation>
    </message>
    <message>
        <source>“%1” has Windows line endings (CRLF), which break its #! line. Save it with LF.</source>
        <translation>“%1” 파일의 줄바꿈이 Windows 방식(CRLF)이어서 #! 줄이 동작하지 않습니다. LF로 저장하세요.</translation>
    </message>
    <message>
        <source>Following a Python program requires Python 3.8 or later.</source>
        <translation>Python 프로그램을 추적하려면 Python 3.8 이상이 필요합니다.</translation>
    </message>
    <message>
        <source>The command names neither a Python file nor a module.</source>
        <translation>명령에 Python 파일이나 모듈이 없습니다.</translation>
    </message>
    <message>
        <source>Retry Lab’s hooks do not work with this build of Python (%1).</source>
        <translation>이 Python 빌드에서는 Retry Lab의 훅이 동작하지 않습니다(%1).</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>결과 재사용</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>비정상 종료</translation>
    </message>
    <message>
        <source>Race</source>
        <translation>경쟁</translation>
    </message>
    <message>
        <source>Power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Faults cannot be injected, because Retry Lab cannot follow this program here.</source>
        <translation>이 환경에서는 프로그램을 추적할 수 없어 장애를 주입하지 못합니다.</translation>
    </message>
    <message>
        <source>The program’s clock cannot be moved.</source>
        <translation>프로그램의 시계를 앞당길 수 없습니다.</translation>
    </message>
    <message>
        <source>The program uses FILE in a way that the disk model does not support.</source>
        <translation>프로그램이 디스크 모델에서 지원하지 않는 방식으로 FILE을 사용합니다.</translation>
    </message>
    <message>
        <source>The program syncs other files next to FILE, which the disk model does not cover: %1</source>
        <translation>프로그램이 FILE 옆의 다른 파일을 fsync하는데, 디스크 모델은 이 파일을 다루지 않습니다: %1</translation>
    </message>
    <message>
        <source>This check accepts SQLite’s default, synchronous=FULL. In DELETE mode, however, only synchronous=EXTRA protects the last commit: with FULL, a power cut just after it can still roll it back.</source>
        <translation>이 검사는 SQLite의 기본값인 synchronous=FULL을 인정합니다. 다만 DELETE 모드에서 마지막 커밋까지 보호하는 것은 synchronous=EXTRA뿐입니다. FULL에서는 커밋 직후에 전원이 끊기면 그 커밋이 롤백될 수 있습니다.</translation>
    </message>
    <message>
        <source>It was traced with seccomp instead, which works only on Linux and shows no source lines.</source>
        <translation>그래서 seccomp로 추적했습니다. 이 방법은 Linux에서만 쓸 수 있고 소스 줄을 보여 주지 않습니다.</translation>
    </message>
    <message>
        <source>The request is in the command-line arguments; standard input is empty.</source>
        <translation>요청은 명령줄 인수로 전달되며 표준 입력은 비어 있습니다.</translation>
    </message>
    <message>
        <source>It wrote to %1 instead.</source>
        <translation>대신 다음 파일에 썼습니다: %1.</translation>
    </message>
    <message>
        <source>The program writes in a way that Retry Lab cannot follow (%1).</source>
        <translation>프로그램이 Retry Lab에서 추적할 수 없는 방법으로 씁니다(%1).</translation>
    </message>
    <message>
        <source>The included Python does not start. Extract the whole zip file again, or install Python from python.org, then try again.</source>
        <translation>함께 들어 있는 Python이 실행되지 않습니다. zip 파일 전체의 압축을 다시 풀거나 python.org에서 Python을 설치한 뒤 다시 시도하세요.</translation>
    </message>
    <message>
        <source>Python 3 was not found. Download it from python.org and install it, then try again.</source>
        <translation>Python 3을 찾지 못했습니다. python.org에서 내려받아 설치한 뒤 다시 시도하세요.</translation>
    </message>
    <message>
        <source>Python 3 was not found. Install it with your package manager, for example “sudo apt install python3”, then try again.</source>
        <translation>Python 3을 찾지 못했습니다. “sudo apt install python3”처럼 패키지 관리자로 설치한 뒤 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The program starts another process (%1).</source>
        <translation>프로그램이 다른 프로세스를 실행합니다(%1).</translation>
    </message>
    <message>
        <source>The program uses a socket (%1).</source>
        <translation>프로그램이 소켓을 사용합니다(%1).</translation>
    </message>
    <message>
        <source>The program loads native code (%1).</source>
        <translation>프로그램이 네이티브 코드를 불러옵니다(%1).</translation>
    </message>
    <message>
        <source>Tracing its system calls requires Linux 5.5 or later.</source>
        <translation>시스템 호출을 추적하려면 Linux 5.5 이상이 필요합니다.</translation>
    </message>
    <message>
        <source>Tracing its system calls requires Linux.</source>
        <translation>시스템 호출을 추적하려면 Linux가 필요합니다.</translation>
    </message>
    <message>
        <source>The statement fails with “database is locked”, because another connection has an exclusive lock.</source>
        <translation>다른 연결이 배타 잠금을 잡고 있어서 SQL 문이 “database is locked”로 실패합니다.</translation>
    </message>
    <message>
        <source>%1, which is not a committed job of this request</source>
        <translation>%1(이 요청의 커밋된 작업이 아님)</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>graded</source>
        <translation>채점 완료</translation>
    </message>
    <message>
        <source>review</source>
        <translation>검토 필요</translation>
    </message>
    <message>
        <source>error</source>
        <translation>오류</translation>
    </message>
    <message>
        <source>%1 is a notebook, which cannot be tested. Export it as a Python file.</source>
        <translation>%1 파일은 노트북이어서 검사할 수 없습니다. Python 파일로 내보내세요.</translation>
    </message>
    <message>
        <source>The student submitted text or a link instead of a file.</source>
        <translation>파일 대신 텍스트나 링크를 제출했습니다.</translation>
    </message>
    <message>
        <source>Not graded because of a problem on this computer: %1</source>
        <translation>이 컴퓨터의 문제로 채점하지 못했습니다: %1</translation>
    </message>
    <message>
        <source>%1 is empty.</source>
        <translation>%1 파일이 비어 있습니다.</translation>
    </message>
    <message>
        <source>Ignored: %1.</source>
        <translation>제외한 파일: %1.</translation>
    </message>
    <message>
        <source>An ignored program has a lower score. Check which one was meant.</source>
        <translation>제외한 프로그램 중에 점수가 더 낮은 것이 있습니다. 어느 쪽이 답안인지 확인하세요.</translation>
    </message>
    <message>
        <source>The latest upload could not be tested, so an earlier one was graded.</source>
        <translation>마지막 제출물을 검사할 수 없어 이전 제출물을 채점했습니다.</translation>
    </message>
    <message>
        <source>An ignored program could not be tested.</source>
        <translation>제외한 프로그램 중에 검사하지 못한 것이 있습니다.</translation>
    </message>
    <message>
        <source>Not graded</source>
        <translation>채점하지 못함</translation>
    </message>
    <message>
        <source>Graded: %1 of %2</source>
        <translation>%2명 중 %1명 채점 완료</translation>
    </message>
    <message>
        <source>to review: %1</source>
        <translation>검토 필요 %1명</translation>
    </message>
    <message>
        <source>errors on this computer: %1</source>
        <translation>이 컴퓨터의 오류 %1명</translation>
    </message>
    <message>
        <source>remaining: %1</source>
        <translation>남은 학생 %1명</translation>
    </message>
    <message>
        <source>Feedback pages were saved in %1.</source>
        <translation>피드백 페이지를 %1에 저장했습니다.</translation>
    </message>
    <message>
        <source>The hand-in</source>
        <translation>제출물</translation>
    </message>
    <message>
        <source>The hand-in contains no code.</source>
        <translation>제출물에 코드가 없습니다.</translation>
    </message>
    <message>
        <source>Commits are synced before the reply</source>
        <translation>응답하기 전에 커밋을 fsync한다</translation>
    </message>
    <message>
        <source>No transaction was open, so the %1 at line %2 committed by itself.</source>
        <translation>열린 트랜잭션이 없어서 %2번 줄의 %1 문이 자동 커밋되었습니다.</translation>
    </message>
    <message>
        <source>Line %1 does not start one: with isolation_level=None, only BEGIN does.</source>
        <translation>%1번 줄은 트랜잭션을 시작하지 않습니다. isolation_level=None에서는 BEGIN을 직접 실행해야 합니다.</translation>
    </message>
    <message>
        <source>Some changes had not reached the disk.</source>
        <translation>일부 변경이 디스크에 기록되지 않았습니다.</translation>
    </message>
    <message>
        <source>Another connection is open, as on any busy server, so closing the database does not sync it.</source>
        <translation>실제 서버처럼 다른 연결이 열려 있어서, 데이터베이스를 닫아도 fsync가 호출되지 않습니다.</translation>
    </message>
    <message>
        <source>The process is killed during %1.</source>
        <translation>%1 도중에 프로세스가 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The process is killed before %1.</source>
        <translation>%1 직전에 프로세스가 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The statement fails with “database or disk is full”. An open transaction stays open.</source>
        <translation>문장이 “database or disk is full” 오류로 실패합니다. 열려 있던 트랜잭션은 그대로 남습니다.</translation>
    </message>
    <message>
        <source>A write fails during %1 because the disk is full.</source>
        <translation>디스크가 가득 차서 %1 도중에 쓰기가 실패합니다.</translation>
    </message>
    <message>
        <source>Line %1 raised an error that the program caught: “%2”.</source>
        <translation>%1번 줄에서 난 오류를 프로그램이 잡았습니다: “%2”.</translation>
    </message>
    <message>
        <source>The program used more than %1 GiB of memory.</source>
        <translation>프로그램이 메모리를 %1 GiB 넘게 사용했습니다.</translation>
    </message>
    <message>
        <source>SQL error</source>
        <translation>SQL 오류</translation>
    </message>
    <message>
        <source>caught %1</source>
        <translation>처리한 예외: %1</translation>
    </message>
    <message>
        <source>found no row</source>
        <translation>조회 결과 없음</translation>
    </message>
    <message>
        <source>found %1</source>
        <translation>조회 결과 %1</translation>
    </message>
    <message>
        <source>Some histories are left out until “%1” passes.</source>
        <translation>“%1” 검사를 통과할 때까지 일부 실행 이력은 제외합니다.</translation>
    </message>
    <message>
        <source>Python cannot read the file, because it is saved in another encoding, such as UTF-16. Save it as UTF-8.</source>
        <translation>파일이 UTF-16 같은 다른 인코딩으로 저장되어 Python이 읽을 수 없습니다. UTF-8로 저장하세요.</translation>
    </message>
    <message>
        <source>The program stopped with an error: “%1”.</source>
        <translation>프로그램이 오류로 중단되었습니다: “%1”.</translation>
    </message>
    <message>
        <source>%1 (partly tested)</source>
        <translation>%1 (일부만 검사)</translation>
    </message>
    <message>
        <source>The file does not read its arguments, so its function submit() was called directly.</source>
        <translation>파일이 명령줄 인수를 읽지 않아 submit() 함수를 직접 호출했습니다.</translation>
    </message>
    <message>
        <source>It was at line %1: %2</source>
        <translation>%1번 줄을 실행하던 중이었습니다: %2</translation>
    </message>
    <message>
        <source>%1 (caught by the program)</source>
        <translation>%1 (프로그램이 잡은 예외)</translation>
    </message>
    <message>
        <source>%1 (provisional: the teacher sets the final score)</source>
        <translation>%1 (임시 점수: 최종 점수는 교사가 정합니다)</translation>
    </message>
    <message>
        <source>Line %1 sets an unknown level, which SQLite treats as NORMAL.</source>
        <translation>%1번 줄에 지정한 수준은 없는 값이어서 SQLite가 NORMAL로 처리합니다.</translation>
    </message>
    <message>
        <source>The previous transaction was committed at line %1.</source>
        <translation>앞선 트랜잭션은 %1번 줄에서 이미 커밋되었습니다.</translation>
    </message>
    <message>
        <source>The program did not finish. Check for an endless loop at line %1.</source>
        <translation>프로그램이 끝나지 않았습니다. %1번 줄에 무한 루프가 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>The query at line %1 ran before the pause, so it missed the second process’s changes.</source>
        <translation>%1번 줄의 조회는 멈추기 전에 실행되어 두 번째 프로세스의 변경을 보지 못했습니다.</translation>
    </message>
    <message>
        <source>Pass values to SQL as ? parameters, not as part of the statement’s text.</source>
        <translation>값은 SQL 문자열에 직접 넣지 말고 ? 매개변수로 전달하세요.</translation>
    </message>
    <message>
        <source>An injected SQL error at line %1</source>
        <translation>%1번 줄에 SQL 오류를 주입하면</translation>
    </message>
    <message>
        <source>submit() must return NEW n, REPLAY n or PAYLOAD_CONFLICT.</source>
        <translation>submit() 함수는 NEW n, REPLAY n, PAYLOAD_CONFLICT 중 하나를 반환해야 합니다.</translation>
    </message>
    <message>
        <source>The tables are in the database whose path is the first argument. Check which file you open.</source>
        <translation>테이블은 첫 번째 인수로 받은 경로의 데이터베이스에 있습니다. 어떤 파일을 여는지 확인하세요.</translation>
    </message>
    <message>
        <source>The tests have changed, so an older Retry Lab may have given a different result.</source>
        <translation>테스트가 바뀌었으므로 이전 버전의 Retry Lab에서는 결과가 달랐을 수 있습니다.</translation>
    </message>
    <message>
        <source>Line %1 misspells “synchronous”, so SQLite ignores it.</source>
        <translation>%1번 줄은 “synchronous”의 철자가 틀려서 SQLite가 무시합니다.</translation>
    </message>
    <message>
        <source>Execute this PRAGMA before BEGIN.</source>
        <translation>이 PRAGMA는 BEGIN보다 먼저 실행하세요.</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 또는 %2</translation>
    </message>
    <message>
        <source>In effect: synchronous=%1, journal_mode=%2.</source>
        <translation>실제 적용된 설정: synchronous=%1, journal_mode=%2.</translation>
    </message>
    <message>
        <source>In WAL mode, power cuts must also be tested with another connection open. The program then gives no reply, or uses FILE in a way that the disk model does not support.</source>
        <translation>WAL 모드에서는 다른 연결이 열린 상태에서도 전원 차단을 테스트해야 합니다. 이 프로그램은 그 상태에서 응답하지 않거나, 디스크 모델이 지원하지 않는 방식으로 FILE을 사용합니다.</translation>
    </message>
    <message>
        <source>It is from the Microsoft Store. Install Python from python.org instead.</source>
        <translation>Microsoft Store에서 설치한 Python입니다. 대신 python.org에서 Python을 받아 설치하세요.</translation>
    </message>
    <message>
        <source>%1 is the latest of several hand-ins with this name.</source>
        <translation>같은 이름의 제출물 중 가장 최근 파일입니다: %1.</translation>
    </message>
    <message>
        <source>%1 is not the latest hand-in with this name.</source>
        <translation>같은 이름으로 나중에 낸 제출물이 있습니다. 이 행의 파일: %1.</translation>
    </message>
    <message>
        <source>△ at risk</source>
        <translation>△ 위험</translation>
    </message>
    <message>
        <source>A retry repeats the job once its record is deleted, so keep records for longer than clients may retry.</source>
        <translation>완료 기록이 삭제되면 재시도할 때 작업이 중복되므로, 클라이언트가 재시도할 수 있는 기간보다 오래 기록을 보관하세요.</translation>
    </message>
    <message>
        <source>The py launcher is missing or has no Python %1. Use the path of that Python, or remove “%2”.</source>
        <translation>py 런처가 없거나 Python %1 버전을 찾지 못했습니다. 해당 Python의 경로를 쓰거나 ‘%2’ 옵션을 지우세요.</translation>
    </message>
    <message>
        <source>This file was extracted from the student’s hand-in.</source>
        <translation>학생의 제출물에서 추출한 파일입니다.</translation>
    </message>
    <message>
        <source>at risk: %1</source>
        <translation>위험 %1명</translation>
    </message>
    <message>
        <source>%1 leaves jobs for two payloads under one ID.</source>
        <translation>%1 번호 하나에 서로 다른 두 내용의 작업이 남습니다.</translation>
    </message>
    <message>
        <source>server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>job</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>The client is never killed in this test. To survive a crash, it would have to store its key before the first attempt.</source>
        <translation>이 테스트는 클라이언트를 강제 종료하지 않습니다. 비정상 종료까지 견디려면 첫 시도 전에 키를 저장해 두어야 합니다.</translation>
    </message>
    <message>
        <source>email service</source>
        <translation>메일 서비스</translation>
    </message>
    <message>
        <source>email</source>
        <translation>메일</translation>
    </message>
    <message>
        <source>The relay delivers at least once. Each email is sent only once because this service deduplicates by key.</source>
        <translation>전달 프로세스는 최소 한 번 전달합니다. 메일이 한 통만 나가는 것은 이 서비스가 키로 중복을 제거하기 때문입니다.</translation>
    </message>
    <message>
        <source>payment service</source>
        <translation>결제 서비스</translation>
    </message>
    <message>
        <source>charge</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>A client that stops retrying can still leave charges and jobs unmatched. Only reconciliation finds those.</source>
        <translation>클라이언트가 재시도를 그만두면 결제와 작업이 어긋난 채 남을 수 있습니다. 이런 경우는 대사(reconciliation)로만 찾아낼 수 있습니다.</translation>
    </message>
    <message>
        <source>A new request gets one job and one email</source>
        <translation>새 요청에는 작업 하나와 메일 한 통이 생긴다</translation>
    </message>
    <message>
        <source>A crash in submit() loses no email</source>
        <translation>submit()이 비정상 종료되어도 메일을 잃지 않는다</translation>
    </message>
    <message>
        <source>A retry or a conflict sends no email</source>
        <translation>재시도와 충돌에는 메일을 보내지 않는다</translation>
    </message>
    <message>
        <source>Each request gets its own email</source>
        <translation>요청마다 메일이 따로 나간다</translation>
    </message>
    <message>
        <source>Concurrent copies get one email</source>
        <translation>같은 요청이 동시에 와도 메일은 한 통이다</translation>
    </message>
    <message>
        <source>submit() replies while the service is down</source>
        <translation>서비스가 중단되어도 submit()은 응답한다</translation>
    </message>
    <message>
        <source>A crash in the relay leaves one email</source>
        <translation>전달 프로세스가 비정상 종료되어도 메일은 한 통이다</translation>
    </message>
    <message>
        <source>A lost call or reply leaves one email</source>
        <translation>호출이나 응답이 유실되어도 메일은 한 통이다</translation>
    </message>
    <message>
        <source>Emails survive an outage of 12 hours</source>
        <translation>12시간 장애 뒤에도 메일이 나간다</translation>
    </message>
    <message>
        <source>A rejected email is dropped and blocks no other</source>
        <translation>거절된 메일은 버리고 다른 메일을 막지 않는다</translation>
    </message>
    <message>
        <source>A request during a pass gets its email</source>
        <translation>전달 도중에 온 요청의 메일도 나간다</translation>
    </message>
    <message>
        <source>Two relays send one email</source>
        <translation>전달 프로세스가 두 개여도 메일은 한 통이다</translation>
    </message>
    <message>
        <source>No call holds the write lock</source>
        <translation>쓰기 잠금을 쥔 채 호출하지 않는다</translation>
    </message>
    <message>
        <source>A new request gets one job and one charge</source>
        <translation>새 요청에는 작업 하나와 결제 한 건이 생긴다</translation>
    </message>
    <message>
        <source>A retry after a crash leaves one charge</source>
        <translation>비정상 종료 후 재시도해도 결제는 한 건이다</translation>
    </message>
    <message>
        <source>A retry or a conflict adds no charge</source>
        <translation>재시도와 충돌에는 다시 결제하지 않는다</translation>
    </message>
    <message>
        <source>Each request gets its own charge</source>
        <translation>요청마다 따로 결제된다</translation>
    </message>
    <message>
        <source>A retry after a timeout leaves one charge</source>
        <translation>타임아웃 후 재시도해도 결제는 한 건이다</translation>
    </message>
    <message>
        <source>Other requests may arrive before the retry</source>
        <translation>재시도보다 다른 요청이 먼저 와도 안전하다</translation>
    </message>
    <message>
        <source>A different payload after a fault is a conflict</source>
        <translation>장애 후 payload가 다른 요청은 충돌로 처리한다</translation>
    </message>
    <message>
        <source>Concurrent requests are charged once each</source>
        <translation>동시에 온 요청도 한 번씩만 결제된다</translation>
    </message>
    <message>
        <source>An order returns the ID of its job</source>
        <translation>주문하면 작업 번호를 반환한다</translation>
    </message>
    <message>
        <source>A lost call or reply leaves one job</source>
        <translation>호출이나 응답이 유실되어도 작업은 하나다</translation>
    </message>
    <message>
        <source>Each order has its own key</source>
        <translation>주문마다 키가 다르다</translation>
    </message>
    <message>
        <source>A rejection returns FAILED at once</source>
        <translation>거절되면 곧바로 FAILED를 반환한다</translation>
    </message>
    <message>
        <source>Repair</source>
        <translation>고치기</translation>
    </message>
    <message>
        <source>Outbox</source>
        <translation>아웃박스</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>rollback</source>
        <translation>롤백</translation>
    </message>
    <message>
        <source>The open transaction is rolled back.</source>
        <translation>열려 있던 트랜잭션이 롤백됩니다.</translation>
    </message>
    <message>
        <source>SQLite ignores the timeout here: this transaction has already read, so waiting for the write lock could deadlock.</source>
        <translation>이 트랜잭션은 이미 읽기를 했기 때문에 쓰기 잠금을 기다리면 교착 상태에 빠질 수 있습니다. 그래서 SQLite는 timeout을 무시합니다.</translation>
    </message>
    <message>
        <source>%1 (called from line %2)</source>
        <translation>%2번 줄에서 호출한 %1</translation>
    </message>
    <message>
        <source>The deleted journal reappears and rolls back the last commit.</source>
        <translation>삭제한 저널이 되살아나 마지막 커밋을 롤백합니다.</translation>
    </message>
    <message>
        <source>The process is killed before its call reaches the service.</source>
        <translation>호출이 서비스에 닿기 전에 프로세스가 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>%1() stops with an error.</source>
        <translation>%1() 함수가 오류로 끝납니다.</translation>
    </message>
    <message>
        <source>The relay starts a pass.</source>
        <translation>전달 프로세스가 실행을 시작합니다.</translation>
    </message>
    <message>
        <source>Order (%1, %2)</source>
        <translation>주문 (%1, %2)</translation>
    </message>
    <message>
        <source>The relay returns.</source>
        <translation>전달 프로세스가 실행을 마칩니다.</translation>
    </message>
    <message>
        <source>send() returns %1.</source>
        <translation>send()의 반환값은 %1입니다.</translation>
    </message>
    <message>
        <source>This is order %1 of one process.</source>
        <translation>한 프로세스가 보낸 %1 번째 주문입니다.</translation>
    </message>
    <message>
        <source>The process is paused just before its call reaches the service.</source>
        <translation>호출이 서비스에 닿기 직전에 프로세스가 멈춥니다.</translation>
    </message>
    <message>
        <source>The program was stopped after %L1 calls to the service.</source>
        <translation>서비스를 %L1번 호출해 프로그램을 중지했습니다.</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1초</translation>
    </message>
    <message>
        <source>A call had no idempotency key, so the service could not recognise the repeat.</source>
        <translation>호출에 멱등성 키가 없어서 서비스가 같은 요청임을 알아보지 못했습니다.</translation>
    </message>
    <message>
        <source>The first call had %1, and the second had %2. The service took them for different requests.</source>
        <translation>첫 호출(%1)과 두 번째 호출(%2)의 키가 달라, 서비스가 서로 다른 요청으로 처리했습니다.</translation>
    </message>
    <message>
        <source>%1 creates a duplicate %2.</source>
        <translation>%1 %2 중복이 생깁니다.</translation>
    </message>
    <message>
        <source>The last call had %1, which another request had already used, so the service did nothing.</source>
        <translation>마지막 호출(%1)은 다른 요청이 이미 쓴 키여서 서비스가 아무것도 하지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 leaves a job without its %2.</source>
        <translation>%1 %2 없이 작업만 남습니다.</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>%1() is never called.</source>
        <translation>%1() 함수를 한 번도 호출하지 않습니다.</translation>
    </message>
    <message>
        <source>Only the server can create the job.</source>
        <translation>작업은 서버만 만들 수 있습니다.</translation>
    </message>
    <message>
        <source>%1 leaves an email without a job.</source>
        <translation>%1 작업 없이 메일만 남습니다.</translation>
    </message>
    <message>
        <source>The email was sent before its job was committed, and no rollback can undo it.</source>
        <translation>작업을 커밋하기 전에 메일을 보냈습니다. 메일은 롤백으로 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>%1() gets the wrong scope or payload.</source>
        <translation>%1() 함수에 잘못된 scope나 payload를 넘깁니다.</translation>
    </message>
    <message>
        <source>The server already knew %1, so the second order got no job of its own.</source>
        <translation>두 번째 주문의 작업은 만들어지지 않았습니다. 서버가 이미 처리한 요청과 키가 같았기 때문입니다(%1).</translation>
    </message>
    <message>
        <source>The relay keeps retrying a rejected email.</source>
        <translation>전달 프로세스가 거절된 메일을 계속 재시도합니다.</translation>
    </message>
    <message>
        <source>The relay keeps calling after everything is delivered.</source>
        <translation>모두 전달한 뒤에도 전달 프로세스가 계속 호출합니다.</translation>
    </message>
    <message>
        <source>send() retries after a rejection.</source>
        <translation>send()가 거절된 뒤에도 재시도합니다.</translation>
    </message>
    <message>
        <source>The same call will always be rejected. Return FAILED at once.</source>
        <translation>같은 호출은 언제나 거절됩니다. 곧바로 FAILED를 반환하세요.</translation>
    </message>
    <message>
        <source>%1() is called while the write lock is held.</source>
        <translation>쓰기 잠금을 쥔 채 %1() 함수를 호출합니다.</translation>
    </message>
    <message>
        <source>send() returns %1 instead of %2.</source>
        <translation>send()의 반환값이 %2 대신 %1입니다.</translation>
    </message>
    <message>
        <source>The server replied with the ID of the job. Return that ID.</source>
        <translation>서버가 작업 번호로 응답했습니다. 그 번호를 반환하세요.</translation>
    </message>
    <message>
        <source>send() gives up after %1.</source>
        <translation>send()가 %1 만에 포기합니다.</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>반환값 없음</translation>
    </message>
    <message>
        <source>%1() does not return.</source>
        <translation>%1() 함수가 반환하지 않습니다.</translation>
    </message>
    <message>
        <source>%1() timed out, and submit() gave no reply.</source>
        <translation>%1() 호출이 타임아웃됐고, submit()은 응답하지 않았습니다.</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>키 %1</translation>
    </message>
    <message>
        <source>no key</source>
        <translation>키 없음</translation>
    </message>
    <message>
        <source>known key</source>
        <translation>처리된 키</translation>
    </message>
    <message>
        <source>never arrives</source>
        <translation>도착 못 함</translation>
    </message>
    <message>
        <source>known key, returns ID %1</source>
        <translation>이미 처리된 키, ID %1 반환</translation>
    </message>
    <message>
        <source>%1, but the reply is lost</source>
        <translation>%1, 응답은 유실됨</translation>
    </message>
    <message>
        <source>At the %1: %2</source>
        <translation>%1의 기록: %2</translation>
    </message>
    <message>
        <source>Call %1 to the service is lost.</source>
        <translation>%1 번째 서비스 호출이 유실됩니다.</translation>
    </message>
    <message>
        <source>The reply to call %1 is lost.</source>
        <translation>%1 번째 호출의 응답이 유실됩니다.</translation>
    </message>
    <message>
        <source>The service is down.</source>
        <translation>서비스가 중단됩니다.</translation>
    </message>
    <message>
        <source>The service is down for %1 s.</source>
        <translation>서비스가 %1초 동안 중단됩니다.</translation>
    </message>
    <message>
        <source>Each timeout takes %1 s.</source>
        <translation>타임아웃마다 %1초가 걸립니다.</translation>
    </message>
    <message>
        <source>An outage</source>
        <translation>서비스가 중단되면</translation>
    </message>
    <message>
        <source>A lost call</source>
        <translation>호출이 유실되면</translation>
    </message>
    <message>
        <source>returns</source>
        <translation>반환</translation>
    </message>
    <message>
        <source>Retry Lab cannot follow this program, so it cannot supply the services.</source>
        <translation>Retry Lab이 이 프로그램을 추적할 수 없어 서비스를 제공하지 못합니다.</translation>
    </message>
    <message>
        <source>returns %1</source>
        <translation>%1 반환</translation>
    </message>
    <message>
        <source>The hand-in contains no code for this assignment, only for: %1.</source>
        <translation>제출 파일에 이 과제의 코드가 없습니다. 들어 있는 과제: %1.</translation>
    </message>
    <message>
        <source>A different payload does not get PAYLOAD_CONFLICT.</source>
        <translation>payload가 다른 요청이 PAYLOAD_CONFLICT를 받지 못합니다.</translation>
    </message>
    <message>
        <source>Two requests use the same key.</source>
        <translation>서로 다른 두 요청이 같은 키를 씁니다.</translation>
    </message>
    <message>
        <source>Further steps are not shown.</source>
        <translation>이어지는 단계는 생략했습니다.</translation>
    </message>
    <message>
        <source>sleeps %1</source>
        <translation>%1 대기</translation>
    </message>
    <message>
        <source>The process sleeps for %1.</source>
        <translation>프로세스가 %1 동안 대기합니다.</translation>
    </message>
    <message>
        <source>%1 again</source>
        <translation>%1 재시도</translation>
    </message>
    <message>
        <source>Row %1 has an unclosed quotation mark.</source>
        <translation>%1행에 닫히지 않은 따옴표가 있습니다.</translation>
    </message>
    <message>
        <source>No assignment has points in the row “Points Possible”, so the scores cannot be scaled.</source>
        <translation>‘Points Possible’ 행에 배점이 있는 과제가 없어 점수를 환산할 수 없습니다.</translation>
    </message>
    <message>
        <source>%1 cannot be filled in. %2</source>
        <translation>%1에 점수를 채울 수 없습니다. %2</translation>
    </message>
    <message>
        <source>The copy would replace the original, %1. Rename or move one of them.</source>
        <translation>사본이 원본(%1)을 덮어쓰게 됩니다. 둘 중 하나의 이름이나 위치를 바꾸세요.</translation>
    </message>
    <message>
        <source>Left unchanged until you review them: %1</source>
        <translation>검토가 필요해 그대로 둔 학생: %1</translation>
    </message>
    <message>
        <source>Left unchanged, because they are not graded: %1</source>
        <translation>채점되지 않아 그대로 둔 학생: %1</translation>
    </message>
    <message>
        <source>Left unchanged, because their cell has text, such as EX for excused: %1</source>
        <translation>칸에 EX(면제) 같은 글자가 있어 그대로 둔 학생: %1</translation>
    </message>
    <message>
        <source>In the sheet, but not in the download: %1</source>
        <translation>성적부에는 있지만 제출물이 없는 학생: %1</translation>
    </message>
    <message>
        <source>In the download, but not in the sheet: %1</source>
        <translation>제출물은 있지만 성적부에 없는 학생: %1</translation>
    </message>
    <message>
        <source>Earlier scores replaced: %1</source>
        <translation>기존 점수를 바꾼 학생: %1</translation>
    </message>
    <message>
        <source>Teacher’s comment</source>
        <translation>교사 의견</translation>
    </message>
    <message>
        <source>Test results</source>
        <translation>검사 결과</translation>
    </message>
    <message>
        <source>reviewed</source>
        <translation>검토 완료</translation>
    </message>
    <message>
        <source>Score: %1 of %2, set by the teacher</source>
        <translation>%2점 만점에 %1점(교사가 정한 점수)</translation>
    </message>
    <message>
        <source>%1, but Power cut is at risk: it fails the strict rule, which the course uses</source>
        <translation>%1. 다만 전원 차단에는 위험이 남아 있어, 학습 과정이 쓰는 엄격한 기준으로는 실패합니다</translation>
    </message>
    <message>
        <source>Your score and comment for %1 cannot be read. The file %2 is damaged, or from a newer Retry Lab.</source>
        <translation>%1 학생에게 입력한 점수와 의견을 읽을 수 없습니다. %2 파일이 손상되었거나 더 새로운 Retry Lab에서 만든 것입니다.</translation>
    </message>
    <message>
        <source>The code is the same as Retry Lab’s own example.</source>
        <translation>코드가 Retry Lab이 제공하는 예제와 같습니다.</translation>
    </message>
    <message>
        <source>The program is the starter, unchanged.</source>
        <translation>시작 코드를 고치지 않고 낸 프로그램입니다.</translation>
    </message>
    <message>
        <source>Line %1 replies before the commit, and that one mistake can cost several stages.</source>
        <translation>%1번 줄에서 커밋 전에 응답합니다. 이 실수 하나로 여러 단계를 잃을 수 있습니다.</translation>
    </message>
    <message>
        <source>A power cut can undo the last commit, so the program fails the strict durability rule.</source>
        <translation>전원 차단으로 마지막 커밋이 취소될 수 있어 엄격한 지속성 기준으로는 실패합니다.</translation>
    </message>
    <message>
        <source>Durability rule: strict. Every acknowledged job must survive a power cut.</source>
        <translation>지속성 기준: 엄격. 성공 응답을 보낸 작업은 전원이 끊겨도 모두 남아야 합니다.</translation>
    </message>
    <message>
        <source>Durability rule: lenient. A power cut may undo the last commit, as SQLite’s defaults allow.</source>
        <translation>지속성 기준: 완화. SQLite의 기본 설정에서처럼 전원 차단으로 마지막 커밋이 취소되어도 됩니다.</translation>
    </message>
    <message>
        <source>submit() was called directly, without running these lines: %1.</source>
        <translation>submit()을 직접 호출했으며, 다음 줄은 실행하지 않았습니다: %1.</translation>
    </message>
    <message>
        <source>Saved %1. The column “%2” is out of %4. Number of scores written: %3.</source>
        <translation>%1에 저장했습니다. ‘%2’ 열에 %3명의 점수를 %4점 만점으로 환산해 넣었습니다.</translation>
    </message>
    <message>
        <source>The submission has changed since your review.</source>
        <translation>검토한 뒤에 제출물이 바뀌었습니다.</translation>
    </message>
    <message>
        <source>Stages with checks that were not run</source>
        <translation>실행하지 못한 검사가 있는 단계</translation>
    </message>
    <message>
        <source>It is a Canvas export, but no row has a number in the column “ID”.</source>
        <translation>Canvas에서 내보낸 파일이지만 ‘ID’ 열에 숫자가 있는 행이 없습니다.</translation>
    </message>
    <message>
        <source>row %1 (%2)</source>
        <translation>%1행(%2)</translation>
    </message>
    <message>
        <source>This is a group assignment, so members got their group’s score.</source>
        <translation>그룹 과제이므로 구성원에게 그룹의 점수를 넣었습니다.</translation>
    </message>
    <message>
        <source>Left unchanged, because several submissions or groups could be theirs: %1</source>
        <translation>해당할 수 있는 제출물이나 그룹이 여러 개여서 그대로 둔 학생: %1</translation>
    </message>
    <message>
        <source>Left unchanged, because the download has their number with another name: %1</source>
        <translation>번호가 같은 제출물의 이름이 달라서 그대로 둔 학생: %1</translation>
    </message>
    <message>
        <source>Left out of the copy, because they have no student ID: %1</source>
        <translation>학생 ID가 없어서 사본에서 뺀 행: %1</translation>
    </message>
    <message>
        <source>The download has Canvas’s anonymous IDs, which its gradebook export lacks. Enter these scores in SpeedGrader.</source>
        <translation>제출물에는 Canvas의 익명 ID가 붙어 있는데, 내보낸 성적부에는 그 ID가 없습니다. 점수를 SpeedGrader에서 입력하세요.</translation>
    </message>
    <message>
        <source>The sheet is from %1, but the download is from %2.</source>
        <translation>성적부는 %1에서, 제출물은 %2에서 내려받은 것입니다.</translation>
    </message>
    <message>
        <source>The sheet is from %1, but the download’s names, such as “%2”, have no student IDs from there. Use the platform’s download without renaming its files.</source>
        <translation>%1의 성적부이지만, ‘%2’ 같은 제출물 이름에는 그 플랫폼의 학생 ID가 없습니다. 플랫폼에서 내려받은 파일을 이름을 바꾸지 말고 사용하세요.</translation>
    </message>
    <message>
        <source>For Moodle, use “Download grading worksheet” in the assignment. For Canvas, use “Export” in Grades.</source>
        <translation>Moodle에서는 과제의 ‘채점 워크시트 다운로드’(Download grading worksheet)를, Canvas에서는 성적 화면의 ‘내보내기’(Export)를 사용하세요.</translation>
    </message>
    <message>
        <source>It is an office document, not a CSV file. In your spreadsheet, save it as CSV UTF-8.</source>
        <translation>CSV 파일이 아니라 오피스 문서입니다. 스프레드시트에서 CSV UTF-8 형식으로 저장하세요.</translation>
    </message>
    <message>
        <source>It is a zip file, not a CSV file.</source>
        <translation>CSV 파일이 아니라 zip 파일입니다.</translation>
    </message>
    <message>
        <source>It is a PDF, not a CSV file.</source>
        <translation>CSV 파일이 아니라 PDF입니다.</translation>
    </message>
    <message>
        <source>It is a web page or XML, not a CSV file.</source>
        <translation>CSV 파일이 아니라 웹 페이지나 XML입니다.</translation>
    </message>
    <message>
        <source>It is empty.</source>
        <translation>빈 파일입니다.</translation>
    </message>
    <message>
        <source>It is Retry Lab’s own table of grades.</source>
        <translation>Retry Lab이 만든 채점 결과 표입니다.</translation>
    </message>
    <message>
        <source>It is a Blackboard gradebook. Only Moodle’s and Canvas’s sheets are supported.</source>
        <translation>Blackboard의 성적부입니다. Moodle과 Canvas의 성적부만 지원합니다.</translation>
    </message>
    <message>
        <source>Row 1 begins with “%1”, which is the header of neither Moodle’s grading worksheet nor Canvas’s gradebook export.</source>
        <translation>1행이 ‘%1’(으)로 시작합니다. Moodle의 채점 워크시트나 Canvas에서 내보낸 성적부의 머리글이 아닙니다.</translation>
    </message>
    <message>
        <source>It is an export of Moodle’s course gradebook, which has no participant numbers.</source>
        <translation>Moodle의 강좌 성적부를 내보낸 파일이어서 참가자 번호가 없습니다.</translation>
    </message>
    <message>
        <source>Row %1 has the maximum grade “%2”, but other rows have %3. Correct or remove that row.</source>
        <translation>%1행의 최대 성적은 ‘%2’인데 다른 행은 %3입니다. 그 행을 고치거나 지우세요.</translation>
    </message>
    <message>
        <source>The worksheet lists no participants. In Moodle, clear the filters above the submissions, and download it again.</source>
        <translation>워크시트에 참가자가 없습니다. Moodle에서 제출물 목록의 필터를 해제하고 다시 내려받으세요.</translation>
    </message>
    <message>
        <source>Row %1, the header, has no column for the grade. Download the worksheet again.</source>
        <translation>머리글인 %1행에 성적 열이 없습니다. 워크시트를 다시 내려받으세요.</translation>
    </message>
    <message>
        <source>On the assignment’s submissions page, choose “Upload grading worksheet” and add the copy. Moodle must be in the worksheet’s language.</source>
        <translation>과제의 제출물 페이지에서 ‘채점 워크시트를 업로드’(Upload grading worksheet)를 선택하고 사본을 추가하세요. Moodle의 언어가 워크시트와 같아야 합니다.</translation>
    </message>
    <message>
        <source>Tick “Allow updating records that have been modified more recently in Moodle than in the spreadsheet”, or Moodle may skip every score. Upload, check the preview and confirm.</source>
        <translation>‘스프레드시트에서보다 무들에서 더 최근에 수정된 레코드 업데이트 허용’(Allow updating records that have been modified more recently in Moodle than in the spreadsheet)을 체크하세요. 체크하지 않으면 점수를 모두 건너뛸 수 있습니다. 업로드한 뒤 미리 보기를 확인하고 확정하세요.</translation>
    </message>
    <message>
        <source>In the course’s Grades, choose “Import” and upload the copy.</source>
        <translation>과목의 성적(Grades) 화면에서 ‘가져오기’(Import)를 선택하고 사본을 올리세요.</translation>
    </message>
    <message>
        <source>Check the preview, and press “Save Changes”.</source>
        <translation>미리 보기를 확인하고 변경 내용을 저장(Save Changes)하세요.</translation>
    </message>
    <message>
        <source>Your review cannot be read.</source>
        <translation>검토 내용을 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>another Retry Lab has locked it</source>
        <translation>다른 Retry Lab이 파일을 잠갔습니다</translation>
    </message>
    <message>
        <source>For Moodle, upload %1 after the grading worksheet.</source>
        <translation>Moodle에는 채점 워크시트를 먼저 올린 뒤 %1 파일을 올리세요.</translation>
    </message>
    <message>
        <source>These assignments have no points. To use one, give it points in Canvas and export again: %1</source>
        <translation>다음 과제에는 배점이 없습니다. 점수를 넣으려면 Canvas에서 배점을 정하고 다시 내보내세요: %1</translation>
    </message>
    <message>
        <source>Moodle will reject this copy, because the sheet lacks the column “Last modified (grade)”. Download the worksheet again, and keep all its columns.</source>
        <translation>‘마지막 수정됨(성적)’ 열이 없어서 Moodle이 이 사본을 받지 않습니다. 워크시트를 다시 내려받고 열을 지우지 마세요.</translation>
    </message>
    <message>
        <source>No student matches by both number and name. For example, row %1 is “%2”, but the download has “%3” with that number. Download the submissions and the sheet again from the same assignment, and keep the sheet’s columns as they are.</source>
        <translation>번호와 이름이 모두 일치하는 학생이 없습니다. 예를 들어 %1행의 이름은 ‘%2’인데, 번호가 같은 제출물의 이름은 ‘%3’입니다. 제출물과 성적부를 같은 과제에서 다시 내려받고, 성적부의 열을 그대로 두세요.</translation>
    </message>
    <message>
        <source>No student of the download is in this sheet from %1. For example, the download has “%2”, and row %3 is “%4”. Is the sheet for another assignment or course?</source>
        <translation>%1의 이 성적부에는 제출물의 학생이 아무도 없습니다. 예를 들어 제출물에는 ‘%2’ 이름이 있고, %3행은 ‘%4’입니다. 다른 과제나 과목의 성적부가 아닌지 확인하세요.</translation>
    </message>
    <message>
        <source>The worksheet has no column with the maximum grade in points. In Moodle, check that the assignment’s grade type is Point. Then download the worksheet again, and keep all its columns.</source>
        <translation>워크시트에 숫자로 된 최대 성적 열이 없습니다. Moodle에서 과제의 성적 유형이 점수(Point)인지 확인하세요. 그런 다음 워크시트를 다시 내려받고 열을 지우지 마세요.</translation>
    </message>
    <message>
        <source>Row %1 is a single cell, probably because a spreadsheet used another separator. Download the sheet again, and use it without saving it.</source>
        <translation>%1행이 한 칸으로 합쳐져 있습니다. 스프레드시트가 다른 구분 기호를 쓴 것으로 보입니다. 성적부를 다시 내려받아, 다시 저장하지 말고 그대로 사용하세요.</translation>
    </message>
    <message>
        <source>For the feedback pages, then choose “Upload multiple feedback files in a zip” and add moodle-feedback.zip, which is saved with the pages.</source>
        <translation>피드백 페이지는 그다음에 ‘zip 파일로 여러 피드백 파일 업로드’(Upload multiple feedback files in a zip)에서 moodle-feedback.zip으로 올리세요. 이 파일은 페이지를 저장할 때 함께 만들어집니다.</translation>
    </message>
    <message>
        <source>Conflicting reviews were saved.</source>
        <translation>저장된 검토 내용이 서로 충돌합니다.</translation>
    </message>
    <message>
        <source>%1 in the group “%2”</source>
        <translation>‘%2’ 그룹의 %1</translation>
    </message>
    <message>
        <source>Saved scores and comments may be missing, because the folder %1 cannot be read.</source>
        <translation>%1 폴더를 읽을 수 없어서 저장된 점수와 의견이 빠져 있을 수 있습니다.</translation>
    </message>
    <message>
        <source>The download has been replaced since it was opened. Open it again to see the new submissions.</source>
        <translation>학급을 연 뒤에 제출물 파일이 바뀌었습니다. 새 제출물을 보려면 다시 여세요.</translation>
    </message>
    <message>
        <source>more steps: %1</source>
        <translation>이후 단계 %1개</translation>
    </message>
    <message>
        <source>invalid reply</source>
        <translation>응답 형식 오류</translation>
    </message>
    <message>
        <source>Rules left untested: %1.</source>
        <translation>검사하지 못한 규칙: %1.</translation>
    </message>
    <message>
        <source>Stages left untested: %1.</source>
        <translation>검사하지 못한 단계: %1.</translation>
    </message>
    <message>
        <source>One mistake may have cost several rules: %1.</source>
        <translation>실수 하나로 여러 규칙의 점수를 잃었을 수 있습니다: %1.</translation>
    </message>
    <message>
        <source>One mistake may have cost several stages: %1.</source>
        <translation>실수 하나로 여러 단계의 점수를 잃었을 수 있습니다: %1.</translation>
    </message>
    <message>
        <source>Only one rule failed, but without partial credit that costs the whole score.</source>
        <translation>어긴 규칙은 하나뿐이지만, 부분 점수가 없어 0점입니다.</translation>
    </message>
    <message>
        <source>The race may be repaired, but this other failure costs the whole score.</source>
        <translation>경쟁 조건은 고쳤을 수도 있지만, 이 실패 때문에 0점입니다.</translation>
    </message>
    <message>
        <source>%1 of %2 rules</source>
        <translation>규칙 %2개 중 %1개</translation>
    </message>
    <message>
        <source>Rules met: %1 of %2, none of which earns credit by itself. Score: %3 of 1</source>
        <translation>규칙 %2개 중 %1개를 충족했지만, 그것만으로는 점수가 되지 않습니다. 1점 만점에 %3점</translation>
    </message>
    <message>
        <source>Rules met: %1 of %2. Score: %3 of 1</source>
        <translation>규칙 %2개 중 %1개 충족, 1점 만점에 %3점</translation>
    </message>
    <message>
        <source>Rule %1</source>
        <translation>규칙 %1</translation>
    </message>
    <message>
        <source>Rules with checks that were not run</source>
        <translation>실행하지 못한 검사가 있는 규칙</translation>
    </message>
    <message>
        <source>Warnings: %1.</source>
        <translation>경고 %1개.</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>경고</translation>
    </message>
    <message>
        <source>Use one key for each order</source>
        <translation>주문마다 키 하나 쓰기</translation>
    </message>
    <message>
        <source>Stop after a rejection</source>
        <translation>거절되면 멈추기</translation>
    </message>
    <message>
        <source>Retry until a deadline</source>
        <translation>기한까지 재시도하기</translation>
    </message>
    <message>
        <source>Back off</source>
        <translation>백오프하기</translation>
    </message>
    <message>
        <source>Commit the email with the job</source>
        <translation>메일을 작업과 함께 커밋하기</translation>
    </message>
    <message>
        <source>Reply while the service is down</source>
        <translation>서비스가 중단되어도 응답하기</translation>
    </message>
    <message>
        <source>Make the relay safe to repeat</source>
        <translation>다시 실행해도 안전하게 전달하기</translation>
    </message>
    <message>
        <source>Drop a rejected email</source>
        <translation>거절된 메일 버리기</translation>
    </message>
    <message>
        <source>Call without the write lock</source>
        <translation>쓰기 잠금 없이 호출하기</translation>
    </message>
    <message>
        <source>Survive a crash</source>
        <translation>비정상 종료 견디기</translation>
    </message>
    <message>
        <source>Survive a timeout</source>
        <translation>타임아웃 견디기</translation>
    </message>
    <message>
        <source>Keep requests apart</source>
        <translation>요청 구별하기</translation>
    </message>
    <message>
        <source>Replay retries and report conflicts</source>
        <translation>재시도와 충돌에 올바르게 응답하기</translation>
    </message>
    <message>
        <source>Handle concurrent requests</source>
        <translation>동시 요청 처리하기</translation>
    </message>
    <message>
        <source>Retries continue during an outage</source>
        <translation>서버가 중단된 동안에도 재시도한다</translation>
    </message>
    <message>
        <source>The load on a server that is down falls</source>
        <translation>중단된 서버에 주는 부하가 줄어든다</translation>
    </message>
    <message>
        <source>Rule %1 of %2: %3</source>
        <translation>규칙 %1/%2: %3</translation>
    </message>
    <message>
        <source>The process placed its previous order %1 hours ago.</source>
        <translation>이 프로세스는 %1시간 전에 이전 주문을 보냈습니다.</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>규칙</translation>
    </message>
    <message>
        <source>All %1 calls for it timed out without arriving, and then the program gave up. An outage can outlast any number of attempts.</source>
        <translation>호출 %1번이 모두 도착하지 못하고 타임아웃되자 프로그램이 포기했습니다. 몇 번을 시도하든 서비스 중단은 그보다 길어질 수 있습니다.</translation>
    </message>
    <message>
        <source>The client overloads a server that is down.</source>
        <translation>클라이언트가 중단된 서버에 과부하를 줍니다.</translation>
    </message>
    <message>
        <source>A file named %1 would shadow the Python module “%2”, which can break Flask. Choose another name, such as %3.</source>
        <translation>파일 이름이 %1이면 Python의 ‘%2’ 모듈을 가려 Flask가 동작하지 않을 수 있습니다. %3 같은 다른 이름을 쓰세요.</translation>
    </message>
    <message>
        <source>Retries end with UNKNOWN before the key expires</source>
        <translation>키가 만료되기 전에 재시도를 멈추고 UNKNOWN을 반환한다</translation>
    </message>
    <message>
        <source>The server forgot the key after %1, and the last attempt started after %2. Each timeout took %3.</source>
        <translation>서버는 %1 뒤에 키를 잊었는데, 마지막 시도는 %2 뒤에 시작했습니다. 타임아웃 한 번에 %3씩 걸렸습니다.</translation>
    </message>
    <message>
        <source>send() waits after a rejection.</source>
        <translation>send()가 거절된 뒤에도 기다립니다.</translation>
    </message>
    <message>
        <source>Warning: %1.</source>
        <translation>경고: %1.</translation>
    </message>
    <message>
        <source>%1 warnings: %2.</source>
        <translation>경고 %1개: %2.</translation>
    </message>
    <message>
        <source>For the missing %1, no call to %2() was made.</source>
        <translation>%2() 함수를 호출하지 않아 %1 한 건이 빠졌습니다.</translation>
    </message>
    <message>
        <source>The last call with %1 timed out without arriving, and was never repeated.</source>
        <translation>마지막 호출(%1)이 서비스에 도달하지 못해 타임아웃되었는데 다시 호출하지 않았습니다.</translation>
    </message>
    <message>
        <source>The download has these students under another name. If that is a group’s, Canvas copies the score to the other members, unless the assignment grades students individually. Check after the import: %1</source>
        <translation>다음 학생은 제출물에 다른 이름이 붙어 있습니다. 그룹 이름이라면, 학생별로 채점하는 과제가 아닌 한 Canvas가 나머지 구성원에게 점수를 복사합니다. 가져온 뒤에 확인하세요: %1</translation>
    </message>
    <message>
        <source>During the second call, the system clock is set back by an hour.</source>
        <translation>두 번째 호출 도중에 시스템 시계가 한 시간 전으로 되돌아갑니다.</translation>
    </message>
    <message>
        <source>The program fails even without the faults that this check injects.</source>
        <translation>이 검사가 주입하는 장애가 없어도 프로그램이 실패합니다.</translation>
    </message>
    <message>
        <source>Line %1 calls hash(), whose result differs in every process.</source>
        <translation>%1번 줄에서 호출하는 hash()는 프로세스마다 결과가 다릅니다.</translation>
    </message>
    <message>
        <source>An empty scope or request ID must be refused, or used as it is.</source>
        <translation>빈 scope나 요청 번호는 거절하거나 그대로 써야 합니다.</translation>
    </message>
    <message>
        <source>A slow service would block every request. Commit before each call.</source>
        <translation>서비스가 느리면 모든 요청이 막힙니다. 호출하기 전에 커밋하세요.</translation>
    </message>
    <message>
        <source>Without isolation_level=None, a write begins a transaction by itself.</source>
        <translation>isolation_level=None이 없으면 쓰기 문이 저절로 트랜잭션을 시작합니다.</translation>
    </message>
    <message>
        <source>The write at line %1 was committed, and later passes skip the email: “%2”.</source>
        <translation>%1번 줄의 쓰기(“%2”)가 커밋된 뒤로 전달 프로세스가 이 메일을 건너뜁니다.</translation>
    </message>
    <message>
        <source>For %1 s, every reply of the service is lost.</source>
        <translation>%1초 동안 서비스의 응답이 모두 유실됩니다.</translation>
    </message>
    <message>
        <source>A series of lost replies</source>
        <translation>응답이 잇따라 유실되면</translation>
    </message>
    <message>
        <source>Scores that the sheet already has, and that the copy leaves out: %1</source>
        <translation>성적부에 이미 같은 점수가 있어 사본에서 뺀 학생: %1</translation>
    </message>
    <message>
        <source>Left unchanged, because the worksheet says that their grades cannot be changed: %1</source>
        <translation>워크시트에 성적을 바꿀 수 없다고 되어 있어 그대로 둔 학생: %1</translation>
    </message>
    <message>
        <source>The column’s title in the copy is “%1”, because Canvas would skip the original as one of its totals.</source>
        <translation>원래 열 제목은 Canvas가 합계 열로 보고 건너뛰므로, 사본에서는 ‘%1’(으)로 바꾸었습니다.</translation>
    </message>
    <message>
        <source>%1 was not replaced, because it has been edited or was not written for this class.</source>
        <translation>%1 파일은 직접 고쳤거나 이 학급을 채점하며 만든 파일이 아니므로 덮어쓰지 않았습니다.</translation>
    </message>
    <message>
        <source>The folder %1 has feedback for another assignment or class, or from an earlier Retry Lab.</source>
        <translation>%1 폴더에는 다른 과제나 학급의 피드백, 또는 이전 버전의 Retry Lab이 만든 피드백이 있습니다.</translation>
    </message>
    <message>
        <source>Retry Lab cannot confine programs on this computer. The students’ programs could read, change or delete your files, and use the network.</source>
        <translation>이 컴퓨터에서는 프로그램을 격리할 수 없습니다. 학생의 프로그램이 사용자의 파일을 읽거나 바꾸거나 삭제할 수 있고, 네트워크도 사용할 수 있습니다.</translation>
    </message>
    <message>
        <source>This program fails the strict durability rule.</source>
        <translation>이 프로그램은 엄격한 지속성 기준을 통과하지 못합니다.</translation>
    </message>
    <message>
        <source>The program was refused a socket. A graded program can use no sockets, so it cannot be a server or use the network.</source>
        <translation>프로그램의 소켓 사용이 거부되었습니다. 채점 중에는 소켓을 쓸 수 없으므로 서버로 동작하거나 네트워크를 사용할 수 없습니다.</translation>
    </message>
    <message>
        <source>The program was refused an access.</source>
        <translation>프로그램의 접근이 거부되었습니다.</translation>
    </message>
    <message>
        <source>The program was refused access to %1.</source>
        <translation>프로그램이 %1에 접근하려다 거부되었습니다.</translation>
    </message>
    <message>
        <source>A graded program can use only its own files, and no sockets.</source>
        <translation>채점 중인 프로그램은 자신의 파일에만 접근할 수 있고, 소켓은 사용할 수 없습니다.</translation>
    </message>
    <message>
        <source>A tested program can write only beside the database and in its private folders.</source>
        <translation>테스트 중인 프로그램은 데이터베이스가 있는 폴더와 전용 폴더에만 쓸 수 있습니다.</translation>
    </message>
    <message>
        <source>A score of 0 is written as %1, because Moodle skips a plain 0.</source>
        <translation>Moodle은 0을 건너뛰므로 0점은 다음 값으로 적었습니다: %1</translation>
    </message>
    <message>
        <source>The earlier %1 was removed, because its scores may be out of date.</source>
        <translation>이전 %1 파일은 점수가 맞지 않을 수 있어 삭제했습니다.</translation>
    </message>
    <message>
        <source>A graded program can use only its own files.</source>
        <translation>채점 중인 프로그램은 자신의 파일에만 접근할 수 있습니다.</translation>
    </message>
    <message>
        <source>It is not valid UTF-8. Download it again, or save it in Excel as “CSV UTF-8”.</source>
        <translation>올바른 UTF-8 파일이 아닙니다. 다시 내려받거나 Excel에서 ‘CSV UTF-8’ 형식으로 저장하세요.</translation>
    </message>
    <message>
        <source>Check “%1” failed: %2</source>
        <translation>‘%1’ 검사 실패: %2</translation>
    </message>
    <message>
        <source>If the key has a record, compare its whole payload with the new one, and reply PAYLOAD_CONFLICT if they differ.</source>
        <translation>그 키의 완료 기록이 있으면 저장된 내용 전체를 새 요청의 내용과 비교하고, 다르면 PAYLOAD_CONFLICT로 응답하세요.</translation>
    </message>
    <message>
        <source>The program</source>
        <translation>이 프로그램에서는</translation>
    </message>
    <message>
        <source>Process %1: %2</source>
        <translation>프로세스 %1: %2</translation>
    </message>
    <message>
        <source>Cause (%1): %2</source>
        <translation>원인(%1): %2</translation>
    </message>
    <message>
        <source>Cause: %1</source>
        <translation>원인: %1</translation>
    </message>
    <message>
        <source>Fix: %1</source>
        <translation>해결: %1</translation>
    </message>
    <message>
        <source>After the error, the program never finishes and keeps the write lock, which blocks every other request.</source>
        <translation>오류가 난 뒤 프로그램이 끝나지 않고 쓰기 잠금을 계속 쥐고 있어 다른 요청이 모두 막힙니다.</translation>
    </message>
    <message>
        <source>Execute ROLLBACK before you try again.</source>
        <translation>다시 시도하기 전에 ROLLBACK을 실행하세요.</translation>
    </message>
    <message>
        <source>The program deletes the -journal or -wal file, which SQLite needs to recover from a crash.</source>
        <translation>SQLite가 비정상 종료 후 복구할 때 필요한 -journal 또는 -wal 파일을 프로그램이 삭제합니다.</translation>
    </message>
    <message>
        <source>Leave these files to SQLite.</source>
        <translation>이 파일들은 SQLite가 관리하도록 두세요.</translation>
    </message>
    <message>
        <source>The program writes no journal file, so SQLite cannot roll back a partial commit.</source>
        <translation>프로그램이 저널 파일을 쓰지 않아, 도중에 끊긴 커밋을 SQLite가 롤백할 수 없습니다.</translation>
    </message>
    <message>
        <source>Use PRAGMA journal_mode=DELETE, which is the default, or WAL.</source>
        <translation>기본값인 PRAGMA journal_mode=DELETE나 WAL을 사용하세요.</translation>
    </message>
    <message>
        <source>BEGIN failed, and the program continued without a transaction.</source>
        <translation>BEGIN이 실패했는데도 프로그램이 트랜잭션 없이 계속 진행했습니다.</translation>
    </message>
    <message>
        <source>The transaction was committed after an error, with only some of its writes.</source>
        <translation>오류가 난 뒤, 일부 쓰기만 담긴 트랜잭션이 커밋되었습니다.</translation>
    </message>
    <message>
        <source>Execute BEGIN IMMEDIATE before the lookup, and commit only after the last INSERT.</source>
        <translation>조회하기 전에 BEGIN IMMEDIATE를 실행하고, 마지막 INSERT 뒤에만 커밋하세요.</translation>
    </message>
    <message>
        <source>Check and change the schema in one transaction.</source>
        <translation>스키마 확인과 변경을 한 트랜잭션에서 하세요.</translation>
    </message>
    <message>
        <source>The job was committed without its record, so the retry inserted another.</source>
        <translation>완료 기록 없이 작업만 커밋되어, 재시도가 작업을 하나 더 넣었습니다.</translation>
    </message>
    <message>
        <source>The record was committed without its job, and the retry did not create one.</source>
        <translation>작업 없이 완료 기록만 커밋되었고, 재시도도 작업을 만들지 않았습니다.</translation>
    </message>
    <message>
        <source>Insert the job and its record in one transaction: BEGIN before both, and COMMIT after both.</source>
        <translation>작업과 완료 기록을 한 트랜잭션에 넣으세요. BEGIN은 두 INSERT 앞에, COMMIT은 두 INSERT 뒤에 둡니다.</translation>
    </message>
    <message>
        <source>Line %1 sets the level on another connection. It is not stored in the file.</source>
        <translation>%1번 줄은 다른 연결의 동기화 수준을 설정합니다. 이 설정은 파일에 저장되지 않습니다.</translation>
    </message>
    <message>
        <source>Line %1 sets the level only after the commit.</source>
        <translation>%1번 줄은 커밋이 끝난 뒤에야 동기화 수준을 설정합니다.</translation>
    </message>
    <message>
        <source>With synchronous=%1 and journal_mode=%2, SQLite skips an fsync that the commit needs.</source>
        <translation>synchronous=%1, journal_mode=%2 설정에서는 SQLite가 커밋에 필요한 fsync를 생략합니다.</translation>
    </message>
    <message>
        <source>Call fsync on them before the reply, or store their data in the database.</source>
        <translation>응답하기 전에 그 파일에 fsync를 호출하거나, 데이터를 데이터베이스에 저장하세요.</translation>
    </message>
    <message>
        <source>Execute PRAGMA synchronous=%1 before BEGIN, on every connection that commits.</source>
        <translation>커밋하는 연결마다 BEGIN 전에 PRAGMA synchronous=%1 문을 실행하세요.</translation>
    </message>
    <message>
        <source>Reply only after COMMIT has succeeded.</source>
        <translation>COMMIT이 성공한 뒤에만 응답하세요.</translation>
    </message>
    <message>
        <source>Line %1 prints the reply while the transaction is still open.</source>
        <translation>%1번 줄이 트랜잭션이 아직 열려 있을 때 응답을 출력합니다.</translation>
    </message>
    <message>
        <source>The client already had its reply, so it never retries.</source>
        <translation>클라이언트는 이미 응답을 받았으므로 재시도하지 않습니다.</translation>
    </message>
    <message>
        <source>The key already had a record, and %1 names a job that was rolled back.</source>
        <translation>그 키의 완료 기록이 이미 있었는데, 응답(%1)은 롤백된 작업을 가리킵니다.</translation>
    </message>
    <message>
        <source>The key already had a record, and the program replied %1 without reading it.</source>
        <translation>그 키의 완료 기록이 이미 있었는데, 프로그램이 그 기록을 읽지 않고 응답(%1)했습니다.</translation>
    </message>
    <message>
        <source>After an IntegrityError, roll back, look up the record, and reply from its payload and result.</source>
        <translation>IntegrityError가 나면 롤백하고 완료 기록을 조회한 뒤, 거기에 저장된 내용과 결과에 따라 응답하세요.</translation>
    </message>
    <message>
        <source>Fix that error instead of catching it.</source>
        <translation>이 오류는 예외 처리로 넘기지 말고 고치세요.</translation>
    </message>
    <message>
        <source>It still replied %1.</source>
        <translation>그런데도 최종 응답(%1)을 보냈습니다.</translation>
    </message>
    <message>
        <source>After an error, roll back and exit without a final reply. The client will retry.</source>
        <translation>오류가 나면 롤백하고 최종 응답 없이 종료하세요. 그러면 클라이언트가 재시도합니다.</translation>
    </message>
    <message>
        <source>A quote in a value broke the SQL statement.</source>
        <translation>값에 들어 있는 따옴표 때문에 SQL 문이 깨졌습니다.</translation>
    </message>
    <message>
        <source>%1 is not a valid reply.</source>
        <translation>올바른 응답 형식이 아닙니다: %1.</translation>
    </message>
    <message>
        <source>A reply is NEW n, REPLAY n or PAYLOAD_CONFLICT.</source>
        <translation>응답은 NEW n, REPLAY n, PAYLOAD_CONFLICT 중 하나여야 합니다.</translation>
    </message>
    <message>
        <source>The query also filters by payload, so it misses the record when the payload differs.</source>
        <translation>조회 조건에 payload도 들어 있어서, 요청 내용이 다르면 완료 기록을 찾지 못합니다.</translation>
    </message>
    <message>
        <source>Look up only the scope and the request ID, and then compare the stored payload.</source>
        <translation>scope와 요청 번호로만 조회한 다음, 저장된 내용을 비교하세요.</translation>
    </message>
    <message>
        <source>Store a record with each job. Look it up before you insert a job, and reply REPLAY with its result if it exists.</source>
        <translation>작업마다 완료 기록을 저장하세요. 작업을 넣기 전에 그 기록을 조회하고, 있으면 저장된 결과와 함께 REPLAY로 응답하세요.</translation>
    </message>
    <message>
        <source>The retry inserts a job without looking up its key.</source>
        <translation>재시도가 키를 조회하지 않고 작업을 넣습니다.</translation>
    </message>
    <message>
        <source>The first attempt stored a record, but the retry’s query does not find it.</source>
        <translation>첫 시도가 완료 기록을 저장했지만, 재시도의 조회가 그 기록을 찾지 못합니다.</translation>
    </message>
    <message>
        <source>Pass the same scope and request ID, in the same order, to the SELECT and the INSERT.</source>
        <translation>SELECT와 INSERT에 같은 scope와 요청 번호를 같은 순서로 넘기세요.</translation>
    </message>
    <message>
        <source>The first attempt stored no record, so the retry finds none.</source>
        <translation>첫 시도가 완료 기록을 저장하지 않아, 재시도가 기록을 찾지 못합니다.</translation>
    </message>
    <message>
        <source>%1 and %2 have different keys, but were treated as one request.</source>
        <translation>키가 서로 다른 두 요청을 같은 요청으로 처리했습니다: %1, %2.</translation>
    </message>
    <message>
        <source>Store and compare both the scope and the request ID, separately and exactly.</source>
        <translation>scope와 요청 번호를 둘 다 따로 저장하고, 각각 정확히 비교하세요.</translation>
    </message>
    <message>
        <source>Store the payload itself, and compare that column with the new payload by == or !=.</source>
        <translation>요청 내용을 그대로 저장하고, 그 열을 새 요청의 내용과 == 또는 !=로 비교하세요.</translation>
    </message>
    <message>
        <source>Line %1 tests identity with “is”, not equality.</source>
        <translation>%1번 줄의 ‘is’는 값이 같은지가 아니라 같은 객체인지를 검사합니다.</translation>
    </message>
    <message>
        <source>The program ends with its transaction still open, so SQLite rolls back its writes.</source>
        <translation>트랜잭션이 열린 채 프로그램이 끝나서, SQLite가 그 변경을 롤백합니다.</translation>
    </message>
    <message>
        <source>Execute COMMIT after the last write.</source>
        <translation>마지막 쓰기 뒤에 COMMIT을 실행하세요.</translation>
    </message>
    <message>
        <source>Create one key with uuid.uuid4() for each order, before the retry loop, and pass it in every call.</source>
        <translation>주문마다 재시도 루프 앞에서 uuid.uuid4()로 키를 하나 만들고, 모든 호출에 그 키를 넘기세요.</translation>
    </message>
    <message>
        <source>Pass a key that is stored with the email, such as the ID of its outbox row. Queue each email once, and send it only from the relay.</source>
        <translation>아웃박스 행의 ID처럼 메일과 함께 저장된 값을 키로 넘기세요. 메일은 아웃박스에 한 번만 넣고, 전달 프로세스에서만 보내세요.</translation>
    </message>
    <message>
        <source>Derive the key from the scope and the request ID alone, as in key=repr((scope, rid)).</source>
        <translation>key=repr((scope, rid))처럼 scope와 요청 번호만으로 키를 만드세요.</translation>
    </message>
    <message>
        <source>Reply NEW or REPLAY only once the charge has succeeded. Let a Timeout end the request without a reply.</source>
        <translation>결제가 성공한 뒤에만 NEW나 REPLAY로 응답하세요. Timeout이 나면 응답 없이 요청을 끝내세요.</translation>
    </message>
    <message>
        <source>Insert an outbox row in the job’s transaction, and let the relay send every unsent row.</source>
        <translation>작업과 같은 트랜잭션에서 아웃박스 행을 넣고, 아직 보내지 않은 행은 전달 프로세스가 모두 보내게 하세요.</translation>
    </message>
    <message>
        <source>Mark or delete exactly that email’s row once mail() has returned or was rejected, and not before. Select only unmarked rows.</source>
        <translation>mail()이 반환되었거나 거절된 뒤에만, 그 메일의 행만 완료로 표시하거나 삭제하세요. 조회할 때는 표시되지 않은 행만 고르세요.</translation>
    </message>
    <message>
        <source>In each call of send(), set a deadline five minutes ahead, and retry until time.monotonic() passes it.</source>
        <translation>send()를 호출할 때마다 기한을 5분 뒤로 정하고, time.monotonic()이 그 기한을 넘을 때까지 재시도하세요.</translation>
    </message>
    <message>
        <source>Make the call in every attempt, even a replay, until you have recorded its success.</source>
        <translation>성공을 기록하기 전까지는 REPLAY로 응답할 때를 포함해 모든 시도에서 서비스를 호출하세요.</translation>
    </message>
    <message>
        <source>No request has the scope %1 and the payload %2.</source>
        <translation>scope가 %1이고 내용이 %2인 요청은 없습니다.</translation>
    </message>
    <message>
        <source>After timeouts alone, the client cannot know whether the job exists. Return UNKNOWN.</source>
        <translation>타임아웃만 겪은 클라이언트는 작업이 생겼는지 알 수 없습니다. UNKNOWN을 반환하세요.</translation>
    </message>
    <message>
        <source>After the first minute of the outage, it still makes %1 calls in a minute; the limit is %2.</source>
        <translation>장애가 시작되고 1분이 지난 뒤에도 1분에 %1번 호출합니다. 한도는 %2번입니다.</translation>
    </message>
    <message>
        <source>The waits do not grow enough: the first is %1, and the longest %2.</source>
        <translation>대기 시간이 충분히 늘지 않습니다. 첫 대기는 %1, 가장 긴 대기는 %2입니다.</translation>
    </message>
    <message>
        <source>Sleep before every retry, and double the wait each time, up to a limit.</source>
        <translation>재시도하기 전에 항상 기다리고, 대기 시간을 상한까지 매번 두 배로 늘리세요.</translation>
    </message>
    <message>
        <source>Catch both services.Timeout and services.Rejected.</source>
        <translation>services.Timeout과 services.Rejected를 모두 예외 처리하세요.</translation>
    </message>
    <message>
        <source>The same order works in a new process, but this one is %1 hours old.</source>
        <translation>같은 주문이 새 프로세스에서는 성공하지만, 이 프로세스는 시작한 지 %1시간이 지났습니다.</translation>
    </message>
    <message>
        <source>Each call of send() needs its own deadline and waits.</source>
        <translation>기한과 대기 시간은 send()를 호출할 때마다 새로 정해야 합니다.</translation>
    </message>
    <message>
        <source>%1() raised KeyConflict, because an earlier attempt with this request ID had another payload.</source>
        <translation>같은 요청 번호의 이전 시도가 다른 내용을 보냈기 때문에 %1()에서 KeyConflict가 발생했습니다.</translation>
    </message>
    <message>
        <source>Catch services.KeyConflict, and reply PAYLOAD_CONFLICT.</source>
        <translation>services.KeyConflict를 예외 처리해 PAYLOAD_CONFLICT로 응답하세요.</translation>
    </message>
    <message>
        <source>%1() raised KeyConflict. A rollback frees a row’s ID for the next request.</source>
        <translation>%1()에서 KeyConflict가 발생했습니다. 롤백된 행의 ID는 다음 요청이 다시 씁니다.</translation>
    </message>
    <message>
        <source>%1() raised KeyConflict, because another request had used the same key.</source>
        <translation>다른 요청이 같은 키를 이미 썼기 때문에 %1()에서 KeyConflict가 발생했습니다.</translation>
    </message>
    <message>
        <source>A rejected email must not end the pass. Mark it, and go on with the next row.</source>
        <translation>메일 하나가 거부되었다고 전달을 멈추면 안 됩니다. 그 행을 처리했다고 표시하고 다음 행으로 넘어가세요.</translation>
    </message>
    <message>
        <source>Pass both unchanged, in that order. Also check where you store and read them on the way.</source>
        <translation>두 값을 받은 그대로, 이 순서로 넘기세요. 도중에 값을 저장하고 읽는 코드도 확인하세요.</translation>
    </message>
</context>
<context>
    <name>Reason</name>
    <message>
        <source>%1 in the scope %2</source>
        <translation>scope %2의 %1</translation>
    </message>
    <message>
        <source>%1 with the payload “%2”</source>
        <translation>%1 “%2”</translation>
    </message>
    <message>
        <source>%1 from queue %2</source>
        <translation>큐 %2의 %1</translation>
    </message>
    <message>
        <source>%1 from client %2</source>
        <translation>클라이언트 %2의 %1</translation>
    </message>
    <message>
        <source>the worker crashed before it had stored anything</source>
        <translation>아무것도 저장하기 전에 worker가 비정상 종료됐습니다</translation>
    </message>
    <message>
        <source>an error rolled back the uncommitted job, so only one was committed</source>
        <translation>커밋 전의 작업이 오류로 롤백되어 하나만 커밋됐습니다</translation>
    </message>
    <message>
        <source>the crash rolled back the uncommitted job, so another delivery made the only one</source>
        <translation>커밋 전의 작업이 비정상 종료로 롤백되어, 다른 전달이 만든 작업 하나만 남았습니다</translation>
    </message>
    <message>
        <source>the crash rolled back the uncommitted job, so another attempt made the only one</source>
        <translation>커밋 전의 작업이 비정상 종료로 롤백되어, 다른 시도가 만든 작업 하나만 남았습니다</translation>
    </message>
    <message>
        <source>the unique key rejected the second record, so its job was rolled back</source>
        <translation>고유 키가 두 번째 완료 기록을 거부해서 그 작업도 롤백됐습니다</translation>
    </message>
    <message>
        <source>a later delivery recognised the message ID, so it inserted no job</source>
        <translation>나중 전달은 이미 처리한 메시지 번호임을 알아보고 작업을 추가하지 않았습니다</translation>
    </message>
    <message>
        <source>a later attempt recognised the request ID, so it inserted no job</source>
        <translation>나중 시도는 이미 처리한 요청 번호임을 알아보고 작업을 추가하지 않았습니다</translation>
    </message>
    <message>
        <source>another worker found the key in progress, so it did not start the work</source>
        <translation>다른 worker는 키가 처리 중인 것을 보고 처리를 시작하지 않았습니다</translation>
    </message>
    <message>
        <source>another worker took over the expired lease and finished the work</source>
        <translation>다른 worker가 만료된 임대를 넘겨받아 처리를 마쳤습니다</translation>
    </message>
    <message>
        <source>the relay sent the email again, and the receiver discarded it by its ID</source>
        <translation>전달 프로세스가 이메일을 다시 보냈지만 받는 쪽이 메시지 번호로 걸러 냈습니다</translation>
    </message>
    <message>
        <source>the second call had the same key, so the payment service did not charge again</source>
        <translation>두 번째 호출의 키가 같아서 결제 서비스가 다시 결제하지 않았습니다</translation>
    </message>
    <message>
        <source>the same value was set again, which is idempotent</source>
        <translation>같은 값을 다시 설정했고, 이 연산은 멱등입니다</translation>
    </message>
    <message>
        <source>the email stayed in the outbox until a later pass of the relay sent it</source>
        <translation>이메일이 아웃박스에 남아 있다가 전달 프로세스의 다음 회차에 발송됐습니다</translation>
    </message>
    <message>
        <source>%L1 of %L2 messages reached the delivery limit (%3) without an ack</source>
        <translation>메시지 %L2건 중 %L1건이 ack 없이 전달 한도(%3)에 도달했습니다</translation>
    </message>
    <message>
        <source>clients gave up on %L1 of %L2 requests at the attempt limit (%3)</source>
        <translation>클라이언트가 요청 %L2건 중 %L1건을 시도 한도(%3)에서 포기했습니다</translation>
    </message>
    <message>
        <source>a queue gave up at the delivery limit (%1) without an ack</source>
        <translation>큐가 ack를 받지 못한 채 전달 한도(%1)에서 포기했습니다</translation>
    </message>
    <message>
        <source>a client gave up at the attempt limit (%1) without a result</source>
        <translation>클라이언트가 결과를 받지 못한 채 시도 한도(%1)에서 포기했습니다</translation>
    </message>
    <message>
        <source>no random kill happened</source>
        <translation>임의 강제 종료가 한 번도 일어나지 않았습니다</translation>
    </message>
    <message>
        <source>the run left its recorded schedule</source>
        <translation>실행이 기록된 실행 순서를 벗어났습니다</translation>
    </message>
    <message>
        <source>the traffic ended before the power cut</source>
        <translation>전원 차단 전에 트래픽이 끝났습니다</translation>
    </message>
    <message>
        <source>no reply was lost</source>
        <translation>유실된 응답이 없습니다</translation>
    </message>
    <message>
        <source>no call to the service failed</source>
        <translation>실패한 외부 호출이 없습니다</translation>
    </message>
    <message>
        <source>the worker at the kill point had skipped the work</source>
        <translation>종료 지점에 도달한 worker는 처리를 건너뛴 상태였습니다</translation>
    </message>
    <message>
        <source>nothing crashed at the kill point</source>
        <translation>종료 지점에서 종료된 프로세스가 없습니다</translation>
    </message>
    <message>
        <source>they have no request ID and may be duplicates, so empty the tables and run again</source>
        <translation>요청 번호가 없어 중복인지 알 수 없으니 테이블을 비우고 다시 실행하세요</translation>
    </message>
    <message>
        <source>an earlier run already did this request, so use another ID or empty the tables</source>
        <translation>이전 실행이 이미 처리한 요청이니 다른 번호를 쓰거나 테이블을 비우세요</translation>
    </message>
    <message>
        <source>nothing failed, so this run does not test a retry</source>
        <translation>장애가 없었으므로 이 실행은 재시도를 테스트하지 않습니다</translation>
    </message>
    <message>
        <source>the kills hit only %1 of %2 kill points</source>
        <translation>종료 지점 %2곳 중 %1곳에서만 강제 종료가 일어났습니다</translation>
    </message>
    <message>
        <source>a message is still delayed, so deliver it to see its effect</source>
        <translation>지연된 메시지가 남아 있으니 전달해서 결과를 확인하세요</translation>
    </message>
    <message>
        <source>the relay gave up before the outbox was empty</source>
        <translation>아웃박스가 비기 전에 전달 프로세스가 포기했습니다</translation>
    </message>
    <message>
        <source>reconciliation had to correct the charges</source>
        <translation>대사로 결제를 바로잡아야 했습니다</translation>
    </message>
    <message>
        <source>an effect was missing until a later action restored it</source>
        <translation>빠져 있던 효과가 나중의 조작으로 복구됐습니다</translation>
    </message>
    <message>
        <source>the request had no record and was too old, so the server rejected it with EXPIRED</source>
        <translation>완료 기록이 없고 너무 오래된 요청이라 서버가 EXPIRED로 거절했습니다</translation>
    </message>
    <message>
        <source>another scope makes it another request</source>
        <translation>scope가 다르면 다른 요청입니다</translation>
    </message>
    <message>
        <source>nothing had been committed yet, so durability was not tested</source>
        <translation>아직 커밋된 것이 없어 지속성은 테스트되지 않았습니다</translation>
    </message>
    <message>
        <source>the cut undid a commit, and a redelivery did the work again</source>
        <translation>전원 차단으로 커밋이 취소됐고, 재전달 때 다시 처리됐습니다</translation>
    </message>
    <message>
        <source>the cut undid a commit, and a retry did the work again</source>
        <translation>전원 차단으로 커밋이 취소됐고, 재시도가 다시 처리했습니다</translation>
    </message>
    <message>
        <source>the work and its record disagree, so a retry may repeat the work or skip it</source>
        <translation>작업과 완료 기록이 어긋나 있어 재시도가 처리를 반복하거나 건너뛸 수 있습니다</translation>
    </message>
    <message>
        <source>no worker crashed, but retries were sent: %L1</source>
        <translation>비정상 종료된 worker가 없는데도 재시도가 %L1번 있었습니다</translation>
    </message>
    <message>
        <source>In %1 mode, %2 does not fsync the journal’s deletion, so the journal came back after the simulated cut and undid the commit.</source>
        <translation>%1 모드의 %2 수준은 저널 삭제를 fsync하지 않아서, 전원 차단(시뮬레이션) 뒤 저널이 되살아나 커밋이 취소됐습니다.</translation>
    </message>
    <message>
        <source>In %1 mode at %2, the journal was still valid after the simulated cut, so SQLite undid the commit.</source>
        <translation>%1 모드의 %2 수준에서 전원 차단(시뮬레이션) 뒤에도 저널이 유효해서 SQLite가 커밋을 취소했습니다.</translation>
    </message>
    <message>
        <source>In %1 mode, %2 lets COMMIT return without an fsync, so the simulated cut lost rows that were only in the page cache.</source>
        <translation>%1 모드의 %2 수준은 fsync 없이 COMMIT을 끝내므로, 페이지 캐시에만 있던 행이 전원 차단(시뮬레이션)으로 사라졌습니다.</translation>
    </message>
    <message>
        <source>In %1 mode at %2, only some unsynced pages had reached the disk, so the simulated cut lost rows.</source>
        <translation>%1 모드의 %2 수준에서 fsync하지 않은 페이지가 일부만 디스크에 기록되어, 전원 차단(시뮬레이션)으로 행이 사라졌습니다.</translation>
    </message>
    <message>
        <source>In %1 mode at %2, the simulated cut tore the unsynced journal, and recovery copied its damaged pages into the database.</source>
        <translation>%1 모드의 %2 수준에서 fsync하지 않은 저널이 전원 차단(시뮬레이션)으로 깨졌고, 복구 과정이 그 페이지를 데이터베이스에 덮어썼습니다.</translation>
    </message>
    <message>
        <source>In %1 mode at %2, only some unsynced writes reached the disk before the simulated cut.</source>
        <translation>%1 모드의 %2 수준에서 fsync하지 않은 쓰기가 전원 차단(시뮬레이션) 전에 일부만 디스크에 기록됐습니다.</translation>
    </message>
    <message>
        <source>In %1 mode at %2, a commit survived the simulated cut only because the OS had already written it.</source>
        <translation>%1 모드의 %2 수준에서 커밋이 전원 차단(시뮬레이션)을 견딘 것은 운영체제가 마침 먼저 기록했기 때문입니다.</translation>
    </message>
    <message>
        <source>In %1 mode, %2 makes a commit durable before COMMIT returns, so the simulated cut undid none.</source>
        <translation>%1 모드의 %2 수준은 COMMIT이 끝나기 전에 디스크에 기록하므로, 전원 차단(시뮬레이션)으로 취소된 커밋이 없습니다.</translation>
    </message>
    <message>
        <source>for %1, %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>in this order, %1</source>
        <translation>이 실행 순서에서는 %1</translation>
    </message>
    <message>
        <source>%1 (simulated cut; %2, %3).</source>
        <extracomment>Makes a sentence of a clause.</extracomment>
        <translation>%1(전원 차단 시뮬레이션, %2, %3).</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1.</translation>
    </message>
    <message>
        <source>the retry wrote the same JSON differently, and got PAYLOAD_CONFLICT</source>
        <translation>재시도가 같은 JSON을 다르게 적어 보내서 PAYLOAD_CONFLICT로 거절됐습니다</translation>
    </message>
    <message>
        <source>the ID had been stored with another payload, so the request was not taken for a retry</source>
        <translation>같은 번호가 다른 내용으로 저장되어 있어서 재시도로 보지 않았습니다</translation>
    </message>
    <message>
        <source>your kill came first; to test it alone, choose None as the fault</source>
        <translation>그보다 먼저 직접 강제 종료했습니다. 그것만 테스트하려면 장애를 ‘없음’으로 두세요</translation>
    </message>
</context>
<context>
    <name>Reconciliation</name>
    <message>
        <source>Charge %1 for %2: no matching record. Needs a refund.</source>
        <translation>결제 %1(%2): 대응하는 완료 기록이 없습니다. 환불이 필요합니다.</translation>
    </message>
    <message>
        <source>Charge %1 for %2: duplicate charge. Needs a refund.</source>
        <translation>결제 %1(%2): 중복 결제입니다. 환불이 필요합니다.</translation>
    </message>
    <message>
        <source>%1: recorded but not charged. Needs a charge with the request’s idempotency key.</source>
        <translation>%1: 완료 기록은 있지만 결제되지 않았습니다. 요청의 멱등성 키로 결제해야 합니다.</translation>
    </message>
</context>
<context>
    <name>Replayer</name>
    <message>
        <source>This run can be viewed but not resumed: its initial state was not saved in full.</source>
        <translation>이 실행은 볼 수만 있고 이어서 실행할 수는 없습니다. 초기 상태가 일부만 저장되었습니다.</translation>
    </message>
    <message>
        <source>This run can be viewed but not resumed: another program wrote to the file before this point.</source>
        <translation>이 실행은 볼 수만 있고 이어서 실행할 수는 없습니다. 이 시점 전에 다른 프로그램이 파일을 변경했습니다.</translation>
    </message>
    <message>
        <source>The run diverged from the original after %1 of %2 events and is paused there.</source>
        <translation>이벤트 %2개 중 %1개를 재현한 뒤 원래 실행과 달라져 그 지점에서 일시 정지했습니다.</translation>
    </message>
</context>
<context>
    <name>Request</name>
    <message>
        <source>%1: job %2</source>
        <translation>%1: 작업 #%2</translation>
    </message>
    <message>
        <source>The scope must not be empty.</source>
        <translation>scope는 비워 둘 수 없습니다.</translation>
    </message>
    <message>
        <source>The request ID must not be empty. (Under the IETF draft, an HTTP API returns 400 for this.)</source>
        <translation>요청 번호는 비워 둘 수 없습니다. (IETF 초안에 따르면 HTTP API는 이때 400을 반환합니다.)</translation>
    </message>
    <message>
        <source>%1 is too long: the limit is %L2 characters.</source>
        <translation>값이 너무 깁니다: %1. 최대 %L2자입니다.</translation>
    </message>
    <message>
        <source>%1 contains a character that SQLite would alter: an unpaired surrogate, U+FFFE, U+FFFF or a leading U+FEFF.</source>
        <translation>%1: SQLite가 그대로 저장하지 못하는 문자가 있습니다(짝이 없는 서로게이트, U+FFFE, U+FFFF 또는 맨 앞의 U+FEFF).</translation>
    </message>
</context>
<context>
    <name>RequestAccount</name>
    <message>
        <source>The email is missing.</source>
        <translation>메일이 없습니다.</translation>
    </message>
    <message>
        <source>The charge is missing.</source>
        <translation>결제가 없습니다.</translation>
    </message>
    <message>
        <source>A job is missing.</source>
        <translation>작업이 없습니다.</translation>
    </message>
    <message>
        <source>A relay</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>Delivery %1</source>
        <translation>%1 번째 전달</translation>
    </message>
    <message>
        <source>Attempt %1</source>
        <translation>%1 번째 시도</translation>
    </message>
    <message>
        <source>Queue %1’s delivery %2</source>
        <translation>큐 %1의 %2 번째 전달</translation>
    </message>
    <message>
        <source>Client %1’s attempt %2</source>
        <translation>클라이언트 %1의 %2 번째 시도</translation>
    </message>
    <message>
        <source>%1 committed job %2.</source>
        <translation>%1에서 %2번 작업을 커밋했습니다.</translation>
    </message>
    <message>
        <source>%1 made a charge.</source>
        <translation>%1에서 결제했습니다.</translation>
    </message>
    <message>
        <source>%1 added an email to the outbox.</source>
        <translation>%1에서 아웃박스에 메일을 넣었습니다.</translation>
    </message>
    <message>
        <source>%1 sent an email.</source>
        <translation>%1에서 메일을 보냈습니다.</translation>
    </message>
    <message>
        <source>The same message was sent again.</source>
        <translation>같은 메시지가 다시 발송됐습니다.</translation>
    </message>
    <message>
        <source>%1 did not look for a record before the effect.</source>
        <translation>%1에서는 효과를 내기 전에 완료 기록을 조회하지 않았습니다.</translation>
    </message>
    <message>
        <source>That left no record for a lookup to find.</source>
        <translation>조회로 찾을 수 있는 완료 기록은 남기지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 looked for the key in a different place.</source>
        <translation>%1에서는 키를 다른 곳에서 찾았습니다.</translation>
    </message>
    <message>
        <source>%1 had a different ID.</source>
        <translation>%1에서는 번호가 달랐습니다.</translation>
    </message>
    <message>
        <source>Its process died, and its memory was lost.</source>
        <translation>그 프로세스가 종료되면서 메모리 내용이 사라졌습니다.</translation>
    </message>
    <message>
        <source>%1 ran in another process, which has its own memory.</source>
        <translation>%1에서는 메모리가 따로인 다른 프로세스를 사용했습니다.</translation>
    </message>
    <message>
        <source>Another relay picked the message before it was marked as sent.</source>
        <translation>발송 완료로 표시되기 전에 다른 전달 프로세스가 그 메시지를 가져갔습니다.</translation>
    </message>
    <message>
        <source>%1 did its lookup before there was a record to find.</source>
        <translation>%1에서 조회했을 때는 아직 완료 기록이 없었습니다.</translation>
    </message>
    <message>
        <source>%1 took over the key, whose lease had expired.</source>
        <translation>%1에서 임대가 만료된 키를 넘겨받았습니다.</translation>
    </message>
    <message>
        <source>The key expired or was deleted.</source>
        <translation>키가 만료되거나 삭제됐습니다.</translation>
    </message>
    <message>
        <source>The cache lost the key.</source>
        <translation>캐시에서 키가 사라졌습니다.</translation>
    </message>
    <message>
        <source>After the power cut, the message was no longer marked as sent.</source>
        <translation>전원 차단 후에는 메시지의 발송 완료 표시가 남아 있지 않았습니다.</translation>
    </message>
    <message>
        <source>The record did not survive the power cut.</source>
        <translation>완료 기록이 전원 차단으로 사라졌습니다.</translation>
    </message>
    <message>
        <source>It crashed before the message was marked as sent.</source>
        <translation>메시지를 발송 완료로 표시하기 전에 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>It crashed before its work was recorded.</source>
        <translation>완료 기록을 남기기 전에 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>It got an error before the message was marked as sent.</source>
        <translation>메시지를 발송 완료로 표시하기 전에 오류가 났습니다.</translation>
    </message>
    <message>
        <source>It got an error before its work was recorded.</source>
        <translation>완료 기록을 남기기 전에 오류가 났습니다.</translation>
    </message>
    <message>
        <source>An older request replaced this request’s value.</source>
        <translation>더 오래된 요청이 이 요청의 값을 덮어썼습니다.</translation>
    </message>
    <message>
        <source>Reconciliation refunded the charge.</source>
        <translation>대사 과정에서 결제가 환불됐습니다.</translation>
    </message>
    <message>
        <source>The receiver had seen the message ID, and discarded the email.</source>
        <translation>수신 측이 이미 본 메시지 번호여서 메일을 버렸습니다.</translation>
    </message>
    <message>
        <source>%1 replayed the result of a different payload.</source>
        <translation>%1에서 내용이 다른 요청의 결과를 돌려줬습니다.</translation>
    </message>
    <message>
        <source>Then it crashed.</source>
        <translation>그 뒤 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>Then it got an error.</source>
        <translation>그 뒤 오류가 났습니다.</translation>
    </message>
    <message>
        <source>%1 found the record, and replayed its result.</source>
        <translation>%1에서 완료 기록을 찾아 그 결과를 돌려줬습니다.</translation>
    </message>
    <message>
        <source>%1 reserved the key.</source>
        <translation>%1에서 키를 예약했습니다.</translation>
    </message>
    <message>
        <source>%1 sent the ack.</source>
        <translation>%1에서 ack를 보냈습니다.</translation>
    </message>
    <message>
        <source>%1 sent a success reply.</source>
        <translation>%1에서 성공 응답을 보냈습니다.</translation>
    </message>
    <message>
        <source>%1 marked the message as sent.</source>
        <translation>%1에서 메시지를 발송 완료로 표시했습니다.</translation>
    </message>
    <message>
        <source>%1 stored the record.</source>
        <translation>%1에서 완료 기록을 저장했습니다.</translation>
    </message>
    <message>
        <source>Success was reported before the power cut.</source>
        <translation>전원 차단 전에 이미 성공했다고 알렸습니다.</translation>
    </message>
    <message>
        <source>The record is still in progress.</source>
        <translation>기록이 아직 처리 중 상태입니다.</translation>
    </message>
    <message>
        <source>%1 crashed before storing anything.</source>
        <translation>%1에서는 아무것도 저장하기 전에 비정상 종료됐습니다.</translation>
    </message>
    <message>
        <source>%1 crashed inside a transaction, so SQLite rolled the job back.</source>
        <translation>%1에서는 트랜잭션 도중에 비정상 종료되어 SQLite가 작업을 롤백했습니다.</translation>
    </message>
    <message>
        <source>%1 got an error inside a transaction, so the job was rolled back.</source>
        <translation>%1에서는 트랜잭션 도중에 오류가 나서 작업이 롤백됐습니다.</translation>
    </message>
    <message>
        <source>%1 found the key in progress, and did not start the work.</source>
        <translation>%1에서는 키가 처리 중이어서 작업을 시작하지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 took over the expired lease, and finished the work.</source>
        <translation>%1에서 만료된 임대를 넘겨받아 작업을 마쳤습니다.</translation>
    </message>
    <message>
        <source>%1 sent the message again, and the receiver discarded it by its ID.</source>
        <translation>%1에서 메시지를 다시 보냈지만, 수신 측이 번호를 보고 버렸습니다.</translation>
    </message>
    <message>
        <source>%1 called with the same key, so the payment service did not charge again.</source>
        <translation>%1에서 같은 키로 호출해 결제 서비스가 다시 결제하지 않았습니다.</translation>
    </message>
    <message>
        <source>%1 did not get the email sent, so it stayed in the outbox for the next pass.</source>
        <translation>%1에서 보내지 못한 메일은 다음 회차를 위해 아웃박스에 남았습니다.</translation>
    </message>
    <message>
        <source>%1 used a design that sends no email.</source>
        <translation>%1에서는 메일을 보내지 않는 설계를 사용했습니다.</translation>
    </message>
    <message>
        <source>%1 used a design that makes no charge.</source>
        <translation>%1에서는 결제하지 않는 설계를 사용했습니다.</translation>
    </message>
    <message>
        <source>The record is missing.</source>
        <translation>완료 기록이 없습니다.</translation>
    </message>
    <message>
        <source>%1 more did the same.</source>
        <translation>그 밖의 %1건도 마찬가지였습니다.</translation>
    </message>
    <message>
        <source>%1 set the same value again, which is idempotent.</source>
        <translation>%1에서 같은 값을 다시 설정했고, 이 연산은 멱등합니다.</translation>
    </message>
    <message>
        <source>Several deliveries</source>
        <translation>여러 전달</translation>
    </message>
    <message>
        <source>Several attempts</source>
        <translation>여러 시도</translation>
    </message>
    <message>
        <source>The journal was still on disk at the restart, so SQLite rolled a commit back.</source>
        <translation>재시작할 때 저널이 디스크에 남아 있어 SQLite가 커밋을 롤백했습니다.</translation>
    </message>
    <message>
        <source>A commit did not survive the power cut.</source>
        <translation>커밋이 전원 차단으로 사라졌습니다.</translation>
    </message>
    <message>
        <source>%1 found the unique key taken, so the duplicate job was rolled back.</source>
        <translation>%1에서는 고유 키가 이미 있어서 중복 작업이 롤백됐습니다.</translation>
    </message>
    <message>
        <source>%1 found the record, and inserted no job.</source>
        <translation>%1에서는 완료 기록을 찾아 작업을 넣지 않았습니다.</translation>
    </message>
</context>
<context>
    <name>RequestState</name>
    <message>
        <source>copies (duplicated)</source>
        <translation>중복(숫자는 처리 횟수)</translation>
    </message>
    <message>
        <source>done once</source>
        <translation>한 번 처리</translation>
    </message>
    <message>
        <source>survived a kill</source>
        <translation>강제 종료에도 한 번 처리</translation>
    </message>
    <message>
        <source>still in the outbox</source>
        <translation>아웃박스에 남음</translation>
    </message>
    <message>
        <source>not done</source>
        <translation>미처리</translation>
    </message>
    <message>
        <source>at risk</source>
        <translation>위험</translation>
    </message>
    <message>
        <source>half done</source>
        <translation>일부만 처리</translation>
    </message>
    <message>
        <source>duplicated</source>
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
    <message>
        <source>requests</source>
        <translation>요청</translation>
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
        <source>fsyncs</source>
        <translation>fsync</translation>
    </message>
    <message>
        <source>%L2 %1</source>
        <comment>5 duplicated</comment>
        <translation>%1 %L2건</translation>
    </message>
    <message>
        <source>accepted with a reused ID</source>
        <translation>재사용된 번호 수락</translation>
    </message>
    <message>
        <source>duplicated and lost</source>
        <translation>중복 및 유실</translation>
    </message>
    <message>
        <source>gave up with no effect</source>
        <translation>처리 없이 포기</translation>
    </message>
    <message>
        <source>done but unanswered</source>
        <translation>처리 후 결과 미수신</translation>
    </message>
    <message>
        <source>repaired later</source>
        <translation>사후 복구</translation>
    </message>
    <message>
        <source>without a verdict</source>
        <translation>판정 불가</translation>
    </message>
    <message>
        <source>deleted by another program</source>
        <translation>다른 프로그램이 삭제</translation>
    </message>
    <message>
        <source>attempt under way</source>
        <translation>시도 진행 중</translation>
    </message>
    <message>
        <source>retry not finished</source>
        <translation>재시도 미완료</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>거부됨</translation>
    </message>
    <message>
        <source>lost replies</source>
        <translation>응답 유실</translation>
    </message>
</context>
<context>
    <name>Retention</name>
    <message>
        <source>The duration must be between 1 second and 100 years.</source>
        <translation>기간은 1초에서 100년 사이여야 합니다.</translation>
    </message>
</context>
<context>
    <name>RetentionResult</name>
    <message>
        <source>A retry after %1 creates a second job.</source>
        <translation>%1 뒤에 재시도하면 작업이 중복됩니다.</translation>
    </message>
    <message>
        <source>A retry after %1 is rejected with EXPIRED.</source>
        <translation>%1 뒤에 재시도하면 EXPIRED로 거절됩니다.</translation>
    </message>
    <message>
        <source>A retry after %1 finds its record and gets REPLAY.</source>
        <translation>%1 뒤에 재시도하면 완료 기록이 남아 있어 REPLAY를 받습니다.</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>1 job</source>
        <translation>작업 1개</translation>
    </message>
    <message>
        <source>%1 jobs</source>
        <translation>작업 %1개</translation>
    </message>
    <message>
        <source>The shortest safe retention period is %1.</source>
        <translation>안전한 최소 보관 기간은 %1입니다.</translation>
    </message>
    <message>
        <source>Allowed retries are unsafe from %1 on.</source>
        <translation>%1 이후의 재시도는 허용되지만 안전하지 않습니다.</translation>
    </message>
    <message>
        <source>A retry after %1 is safe, but a later one is not.</source>
        <translation>%1 뒤의 재시도는 안전하지만, 더 늦으면 위험합니다.</translation>
    </message>
    <message>
        <source>Clients may retry for only %1.</source>
        <translation>재시도 허용 기간은 %1뿐입니다.</translation>
    </message>
    <message>
        <source>Every allowed retry is safe, but this one is too late.</source>
        <translation>허용된 재시도는 모두 안전하지만, 이번에는 너무 늦었습니다.</translation>
    </message>
    <message>
        <source>From %1 on, a retry does not tell the client its result.</source>
        <translation>%1부터는 클라이언트가 재시도로 결과를 알 수 없습니다.</translation>
    </message>
    <message>
        <source>Every allowed retry is safe.</source>
        <translation>허용된 재시도는 모두 안전합니다.</translation>
    </message>
    <message>
        <source>No retry is processed twice, but late ones are rejected.</source>
        <translation>작업은 중복되지 않지만, 늦은 재시도는 거절됩니다.</translation>
    </message>
</context>
<context>
    <name>RunAlignment</name>
    <message>
        <source>killed %1</source>
        <translation>%1 종료</translation>
    </message>
    <message>
        <source>no more events</source>
        <translation>이벤트 없음</translation>
    </message>
    <message>
        <source>Identical at every step</source>
        <translation>모든 단계가 같습니다</translation>
    </message>
    <message>
        <source>Identical so far</source>
        <translation>여기까지 같습니다</translation>
    </message>
    <message>
        <source>First difference. A: %1 · B: %2</source>
        <translation>첫 차이. A: %1 · B: %2</translation>
    </message>
    <message>
        <source>simulated power cut %1</source>
        <translation>%1 전원 차단(시뮬레이션)</translation>
    </message>
</context>
<context>
    <name>RunFile</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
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
        <source>Cannot load runs from %1: %2</source>
        <translation>%1에서 실행을 불러올 수 없습니다: %2</translation>
    </message>
    <message>
        <source>the file is corrupt</source>
        <translation>파일이 손상되었습니다</translation>
    </message>
    <message>
        <source>not a file of saved runs</source>
        <translation>실행을 저장한 파일이 아닙니다</translation>
    </message>
    <message>
        <source>%1 was not saved, because it would be impossible to reopen: %2.</source>
        <translation>%1 파일은 다시 열 수 없게 되므로 저장하지 않았습니다: %2.</translation>
    </message>
    <message>
        <source>run %1 is corrupt</source>
        <translation>%1번 실행이 손상되었습니다</translation>
    </message>
    <message>
        <source>event %1 of run %2 is corrupt</source>
        <translation>%2번 실행의 %1번 이벤트가 손상되었습니다</translation>
    </message>
    <message>
        <source>%1: simulated power cut %2</source>
        <translation>%1: %2 전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>This run follows a simulated power cut after file operation %1 of %2. Commits acknowledged before the cut: %3.</source>
        <translation>전원 차단 시뮬레이션에 이어지는 실행입니다. 파일 연산 %2개 중 %1개를 마친 뒤 차단되었으며, 그때까지 성공 응답을 보낸 커밋은 %3건입니다.</translation>
    </message>
    <message>
        <source>run %1: %2</source>
        <translation>실행 %1: %2</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 clients</source>
        <translation>클라이언트 수 한도(%L1개)을 넘습니다</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 workers or relays at a time</source>
        <translation>동시에 실행하는 worker 또는 전달 프로세스 수 한도(%L1개)을 넘습니다</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 worker processes</source>
        <translation>worker 프로세스 수 한도(%L1개)을 넘습니다</translation>
    </message>
    <message>
        <source>%1: traffic with a simulated power cut</source>
        <translation>%1: 트래픽 중 전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>%1: traffic</source>
        <translation>%1: 트래픽</translation>
    </message>
    <message>
        <source>it exceeds the limit of %L1 requests</source>
        <translation>요청 수 한도인 %L1건을 초과합니다</translation>
    </message>
    <message>
        <source>records deleted, %1</source>
        <translation>완료 기록 삭제, %1</translation>
    </message>
</context>
<context>
    <name>SaveDialog</name>
    <message>
        <source>%1 already exists. Do you want to replace it?</source>
        <translation>%1 파일이 이미 있습니다. 덮어쓸까요?</translation>
    </message>
</context>
<context>
    <name>Schedules</name>
    <message>
        <source>1 runs one step of worker 1; 1.9 stops that step before file operation 9; k1 kills worker 1; c1 ends client 1&apos;s wait; w1 ends worker 1&apos;s lock wait; a1 delivers client 1&apos;s request, x1 drops it and d1 duplicates it; ar1, xr1 and dr1 do the same to the reply.</source>
        <translation>1은 worker 1의 한 단계 실행, 1.9는 그 단계를 파일 연산 9 직전까지 실행, k1은 worker 1 강제 종료, c1은 클라이언트 1의 대기 끝내기, w1은 worker 1의 잠금 대기 끝내기입니다. a1, x1, d1은 각각 클라이언트 1의 요청 전달, 유실, 중복이고, ar1, xr1, dr1은 응답의 전달, 유실, 중복입니다.</translation>
    </message>
    <message>
        <source>The search stopped at the run limit and is incomplete. To shorten it, use two workers, turn off kills, or do not run each interleaving separately.</source>
        <translation>실행 한도에 도달해 탐색이 완료되지 않았습니다. 실행 횟수를 줄이려면 worker를 2개로 하거나, 강제 종료를 제외하거나, 실행 순서를 각각 따로 실행하는 옵션을 끄세요.</translation>
    </message>
</context>
<context>
    <name>Scoreboard</name>
    <message>
        <source>requests</source>
        <translation>요청</translation>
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
        <source>once</source>
        <translation>한 번</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>중복</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>other</source>
        <translation>기타</translation>
    </message>
    <message>
        <source>fsyncs</source>
        <translation>fsync</translation>
    </message>
    <message>
        <source>clients: %1</source>
        <translation>클라이언트 %1개</translation>
    </message>
    <message>
        <source>jitter %1%</source>
        <translation>지터 %1%</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>시드 %1</translation>
    </message>
    <message>
        <source>every first attempt</source>
        <translation>모든 첫 시도</translation>
    </message>
    <message>
        <source>request %1</source>
        <translation>%1번 요청</translation>
    </message>
    <message>
        <source>%1 of the attempts</source>
        <translation>시도의 %1</translation>
    </message>
    <message>
        <source>settings</source>
        <translation>설정</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>corrupt (power cut)</source>
        <translation>손상(전원 차단)</translation>
    </message>
    <message>
        <source>kill: %1</source>
        <translation>종료 지점: %1</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>발송 대기</translation>
    </message>
    <message>
        <source>every second relay pass</source>
        <translation>전달 회차 하나 걸러 하나</translation>
    </message>
    <message>
        <source>the first relay pass</source>
        <translation>첫 전달 회차</translation>
    </message>
    <message>
        <source>each client’s first attempt</source>
        <translation>클라이언트마다 맨 처음 시도</translation>
    </message>
    <message>
        <source>relay pass %1</source>
        <translation>%1번 전달 회차</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>클라이언트 %1</translation>
    </message>
    <message>
        <source>request %1 in sending order</source>
        <translation>보낸 순서로 %1번 요청</translation>
    </message>
    <message>
        <source>%1 of the relay passes</source>
        <translation>전달 회차의 %1</translation>
    </message>
    <message>
        <source>one first attempt</source>
        <translation>첫 시도 하나</translation>
    </message>
    <message>
        <source>Counts for the chosen faults, not real-world probabilities.</source>
        <translation>선택한 장애 조건에서 센 값이며 실제 확률이 아닙니다.</translation>
    </message>
    <message>
        <source>lost replies</source>
        <translation>응답 유실</translation>
    </message>
</context>
<context>
    <name>SettingsFile</name>
    <message>
        <source>The default settings apply until the next start, and %1 is unchanged.</source>
        <translation>다음에 시작할 때까지 기본 설정을 사용하며, %1 파일은 그대로 둡니다.</translation>
    </message>
    <message>
        <source>Cannot read the settings: %1.</source>
        <translation>설정을 읽을 수 없습니다: %1.</translation>
    </message>
    <message>
        <source>The settings were damaged and have been reset. The damaged file is kept as %1.</source>
        <translation>설정이 손상되어 초기화했습니다. 손상된 파일은 %1에 보관했습니다.</translation>
    </message>
</context>
<context>
    <name>SettingsText</name>
    <message>
        <source>%1, sending continuously</source>
        <translation>%1, 계속 전송</translation>
    </message>
    <message>
        <source>%1, the same request at the same time</source>
        <translation>%1, 같은 요청을 동시에 전송</translation>
    </message>
    <message>
        <source>%1, different requests</source>
        <translation>%1, 서로 다른 요청</translation>
    </message>
    <message>
        <source>no crash</source>
        <translation>장애 없음</translation>
    </message>
    <message>
        <source>simulated power cut %1</source>
        <translation>%1 전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>process killed %1</source>
        <translation>%1 프로세스 강제 종료</translation>
    </message>
    <message>
        <source>the request is sent again</source>
        <translation>요청 재전송</translation>
    </message>
    <message>
        <source>the records are deleted</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>the ID is reused with another payload</source>
        <translation>같은 요청 번호에 다른 내용을 담아 전송</translation>
    </message>
    <message>
        <source>down</source>
        <translation>중단됨</translation>
    </message>
    <message>
        <source>crashes before it acts</source>
        <translation>처리 전에 비정상 종료</translation>
    </message>
    <message>
        <source>crashes before it replies</source>
        <translation>응답 전에 비정상 종료</translation>
    </message>
    <message>
        <source>running</source>
        <translation>실행 중</translation>
    </message>
    <message>
        <source>with a new request ID</source>
        <translation>새 요청 번호로</translation>
    </message>
    <message>
        <source>with the ID in capitals</source>
        <translation>요청 번호를 대문자로 바꿔서</translation>
    </message>
    <message>
        <source>with the JSON fields reordered</source>
        <translation>JSON 필드 순서를 바꿔서</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>그대로</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>Failure</source>
        <translation>장애</translation>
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
        <source>Design for retries</source>
        <translation>재시도를 처리하는 설계</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>요청 수</translation>
    </message>
    <message>
        <source>Replies before the simulated power cut</source>
        <translation>전원 차단(시뮬레이션) 전까지의 응답 수</translation>
    </message>
    <message>
        <source>Primary key on requests</source>
        <translation>requests의 기본 키 사용</translation>
    </message>
    <message>
        <source>Records are kept for</source>
        <translation>완료 기록 보관 기간</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>무기한</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>재시도까지의 시간</translation>
    </message>
    <message>
        <source>the backoff</source>
        <translation>백오프 시간</translation>
    </message>
    <message>
        <source>Retries are sent</source>
        <translation>재시도 전송 방식</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>First attempt delayed by</source>
        <translation>첫 시도 지연</translation>
    </message>
    <message>
        <source>Lock timeout</source>
        <translation>잠금 대기 제한 시간</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>지터</translation>
    </message>
    <message>
        <source>Afterwards</source>
        <translation>이후</translation>
    </message>
    <message>
        <source>The email service deduplicates</source>
        <translation>메일 서비스의 중복 제거</translation>
    </message>
    <message>
        <source>The payment service deduplicates by key</source>
        <translation>결제 서비스의 키 기반 중복 제거</translation>
    </message>
    <message>
        <source>External service</source>
        <translation>외부 서비스</translation>
    </message>
    <message>
        <source>Request limit</source>
        <translation>요청 수 한도</translation>
    </message>
    <message>
        <source>Backoff</source>
        <translation>백오프</translation>
    </message>
    <message>
        <source>Relays</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source>a client that gave up retries alone</source>
        <translation>포기한 클라이언트가 혼자 재시도</translation>
    </message>
    <message>
        <source>WAL checkpoint after each commit</source>
        <translation>커밋마다 WAL 체크포인트</translation>
    </message>
    <message>
        <source>Empty the tables first</source>
        <translation>먼저 테이블 비움</translation>
    </message>
    <message>
        <source>power cut after reply %1</source>
        <translation>응답 %1건 후 전원 차단</translation>
    </message>
    <message>
        <source>service: %1</source>
        <translation>외부 서비스: %1</translation>
    </message>
    <message>
        <source>first attempt delayed by %1</source>
        <translation>첫 시도 %1 지연</translation>
    </message>
    <message>
        <source>first reply lost</source>
        <translation>첫 응답 유실</translation>
    </message>
    <message>
        <source>retries %1</source>
        <translation>%1 재시도</translation>
    </message>
    <message>
        <source>another design for retries</source>
        <translation>재시도에 다른 설계 사용</translation>
    </message>
    <message>
        <source>records expire after %1</source>
        <translation>%1 뒤 완료 기록 만료</translation>
    </message>
    <message>
        <source>afterwards, %1</source>
        <translation>실행 후 %1</translation>
    </message>
    <message>
        <source>power cut after reply %1, if that comes first</source>
        <translation>응답 %1건이 먼저 오면 그때 전원 차단</translation>
    </message>
    <message>
        <source>no waiting for locks</source>
        <translation>잠금 대기 없음</translation>
    </message>
    <message>
        <source>Most attempts per request</source>
        <translation>요청당 최대 시도 횟수</translation>
    </message>
    <message>
        <source>workers take turns in a recorded order</source>
        <translation>worker가 기록된 순서대로 실행</translation>
    </message>
    <message>
        <source>Concurrent workers</source>
        <translation>동시 실행 worker 수</translation>
    </message>
    <message>
        <source>First reply</source>
        <translation>첫 응답</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>not dropped</source>
        <translation>유실시키지 않음</translation>
    </message>
    <message>
        <source>Shown: one of several possible outcomes</source>
        <translation>이 실행은 가능한 여러 결과 중 하나</translation>
    </message>
    <message>
        <source>Shown: %1</source>
        <translation>표시한 결과: %1</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>대상</translation>
    </message>
    <message>
        <source>a kill after the last step loses the reply</source>
        <translation>마지막 단계 뒤에 강제 종료하면 응답도 유실</translation>
    </message>
    <message>
        <source>not compared</source>
        <translation>비교하지 않음</translation>
    </message>
    <message>
        <source>compared as JSON</source>
        <translation>JSON으로 비교</translation>
    </message>
    <message>
        <source>compared as text</source>
        <translation>문자열로 비교</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>임대 기간</translation>
    </message>
    <message>
        <source>Maximum request age</source>
        <translation>요청의 최대 경과 시간</translation>
    </message>
    <message>
        <source>Payloads</source>
        <translation>요청 내용</translation>
    </message>
    <message>
        <source>Service call that fails</source>
        <translation>실패하는 서비스 호출</translation>
    </message>
    <message>
        <source>Default interleaving</source>
        <translation>기본 실행 순서</translation>
    </message>
    <message>
        <source>one step each, in turn</source>
        <translation>한 단계씩 번갈아</translation>
    </message>
</context>
<context>
    <name>SettingsUpgrade</name>
    <message>
        <source>Your designs from an earlier version could not be copied. %1</source>
        <translation>이전 버전에서 만든 설계를 복사하지 못했습니다. %1</translation>
    </message>
    <message>
        <source>The settings in %1 cannot be read.</source>
        <translation>%1에 저장된 설정을 읽을 수 없습니다.</translation>
    </message>
</context>
<context>
    <name>Slide</name>
    <message>
        <source>Untitled slide</source>
        <translation>제목 없는 슬라이드</translation>
    </message>
    <message>
        <source>%1 (optional)</source>
        <translation>%1 (생략 가능)</translation>
    </message>
    <message>
        <source>When is it safe to retry?</source>
        <translation>언제 재시도해도 안전할까요?</translation>
    </message>
    <message>
        <source>Redelivery: only if there is no ack</source>
        <translation>재전달: ack가 없을 때만</translation>
    </message>
    <message>
        <source>Automatic retry: only if no result arrives</source>
        <translation>자동 재시도: 결과를 받지 못했을 때만</translation>
    </message>
    <message>
        <source>A commit in %1 mode at %2</source>
        <translation>%1 모드, %2 수준의 커밋</translation>
    </message>
    <message>
        <source>Run B: %1</source>
        <translation>실행 B: %1</translation>
    </message>
    <message>
        <source>The question is about run B, which follows</source>
        <translation>질문은 다음의 실행 B에 대한 것입니다</translation>
    </message>
    <message>
        <source>Run A: %1</source>
        <translation>실행 A: %1</translation>
    </message>
    <message>
        <source>Two runs side by side</source>
        <translation>두 실행 비교</translation>
    </message>
</context>
<context>
    <name>SlideAnswer</name>
    <message>
        <source>1 email</source>
        <translation>메일 1통</translation>
    </message>
    <message>
        <source>%1 emails</source>
        <translation>메일 %1통</translation>
    </message>
    <message>
        <source>1 charge</source>
        <translation>결제 1건</translation>
    </message>
    <message>
        <source>%1 charges</source>
        <translation>결제 %1건</translation>
    </message>
    <message>
        <source>1 job</source>
        <translation>작업 1개</translation>
    </message>
    <message>
        <source>%1 jobs</source>
        <translation>작업 %1개</translation>
    </message>
    <message>
        <source>The run does not crash.</source>
        <translation>이 실행에는 비정상 종료가 없습니다.</translation>
    </message>
    <message>
        <source>1 record</source>
        <translation>완료 기록 1개</translation>
    </message>
    <message>
        <source>%1 records</source>
        <translation>완료 기록 %1개</translation>
    </message>
    <message>
        <source>The crash leaves %1 and %2.</source>
        <translation>종료 직후 %1, %2입니다.</translation>
    </message>
    <message>
        <source>The database is corrupt.</source>
        <translation>데이터베이스가 손상됩니다.</translation>
    </message>
    <message>
        <source>The last reply is %1.</source>
        <translation>마지막 응답은 %1입니다.</translation>
    </message>
    <message>
        <source>The client gets no reply.</source>
        <translation>클라이언트는 응답을 받지 못합니다.</translation>
    </message>
    <message>
        <source>Each request took effect once.</source>
        <translation>요청마다 한 번 반영됐습니다.</translation>
    </message>
    <message>
        <source>At least one request was duplicated.</source>
        <translation>중복 처리된 요청이 있습니다.</translation>
    </message>
    <message>
        <source>At least one request was lost.</source>
        <translation>유실된 요청이 있습니다.</translation>
    </message>
    <message>
        <source>The first request of client %1 ends with %2.</source>
        <translation>클라이언트 %1의 첫 요청 결과는 %2입니다.</translation>
    </message>
    <message>
        <source>The worst case leaves %1.</source>
        <translation>최악의 결과는 %1입니다.</translation>
    </message>
    <message>
        <source>The run ends with %1.</source>
        <translation>최종 결과는 %1입니다.</translation>
    </message>
    <message>
        <source>right after the crash</source>
        <translation>비정상 종료 직후</translation>
    </message>
    <message>
        <source>Run B: %1</source>
        <translation>실행 B: %1</translation>
    </message>
    <message>
        <source>After: %1</source>
        <translation>변경 후: %1</translation>
    </message>
    <message>
        <source>Before: %1. After: %2.</source>
        <translation>변경 전: %1. 변경 후: %2.</translation>
    </message>
    <message>
        <source>Answer for run B: %1</source>
        <translation>실행 B의 정답: %1</translation>
    </message>
    <message>
        <source>Answer after the change: %1</source>
        <translation>변경 후의 정답: %1</translation>
    </message>
    <message>
        <source>Answer: %1</source>
        <translation>정답: %1</translation>
    </message>
</context>
<context>
    <name>SlideChoice</name>
    <message>
        <source>No question</source>
        <translation>질문 없음</translation>
    </message>
    <message>
        <source>The number of jobs</source>
        <translation>작업 수</translation>
    </message>
    <message>
        <source>The number of emails</source>
        <translation>메일 수</translation>
    </message>
    <message>
        <source>The number of charges</source>
        <translation>결제 수</translation>
    </message>
    <message>
        <source>The rows after the crash</source>
        <translation>장애 직후의 행 수</translation>
    </message>
    <message>
        <source>The last reply</source>
        <translation>마지막 응답</translation>
    </message>
    <message>
        <source>The outcome of the requests</source>
        <translation>요청의 결과</translation>
    </message>
    <message>
        <source>Before the run</source>
        <translation>실행 전</translation>
    </message>
    <message>
        <source>Just before the crash</source>
        <translation>장애 직전</translation>
    </message>
    <message>
        <source>Just after the crash</source>
        <translation>장애 직후</translation>
    </message>
    <message>
        <source>Trace and tables</source>
        <translation>트레이스와 테이블</translation>
    </message>
    <message>
        <source>Trace and storage layers</source>
        <translation>트레이스와 저장 계층</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>트레이스</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>테이블</translation>
    </message>
    <message>
        <source>Storage layers</source>
        <translation>저장 계층</translation>
    </message>
    <message>
        <source>Tables and storage layers</source>
        <translation>테이블과 저장 계층</translation>
    </message>
    <message>
        <source>No other run</source>
        <translation>비교하지 않음</translation>
    </message>
    <message>
        <source>Whether to retry, with the server covered</source>
        <translation>재시도할지 여부(서버를 가림)</translation>
    </message>
</context>
<context>
    <name>SourceFile</name>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 파일을 읽을 수 없습니다: %2</translation>
    </message>
    <message>
        <source>expected a text file of at most 1 MiB</source>
        <translation>1 MiB 이하의 텍스트 파일이어야 합니다</translation>
    </message>
</context>
<context>
    <name>SourceVersion</name>
    <message>
        <source>Passed: %1</source>
        <translation>통과: %1</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>통과</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <translation>실패: %1</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>Before it was replaced</source>
        <translation>바뀌기 전의 코드</translation>
    </message>
    <message>
        <source>From the other editor</source>
        <translation>다른 편집기의 코드</translation>
    </message>
    <message>
        <source>Could not be saved</source>
        <translation>저장하지 못한 코드</translation>
    </message>
    <message>
        <source>From your saved progress</source>
        <translation>학습 기록에 있던 코드</translation>
    </message>
    <message>
        <source>Before an outside edit</source>
        <translation>외부에서 편집하기 전</translation>
    </message>
</context>
<context>
    <name>Stages</name>
    <message>
        <source>Make a retry return the first result.</source>
        <translation>재시도에는 첫 결과를 반환하세요.</translation>
    </message>
    <message>
        <source>A retry now returns the first result.</source>
        <translation>이제 재시도에 첫 결과를 반환합니다.</translation>
    </message>
    <message>
        <source>A client that gets no reply sends the same request again. The starter inserts a job every time, so each retry creates a duplicate.</source>
        <translation>응답을 받지 못한 클라이언트는 같은 요청을 다시 보냅니다. 시작 코드는 매번 작업을 추가하므로 재시도할 때마다 중복이 생깁니다.</translation>
    </message>
    <message>
        <source>Change `submit()` so that it stores a record of each new request in the table `requests`. If a record with the same `scope` and `rid` already exists, insert nothing and return `REPLAY n`, where n is the ID of the first job.</source>
        <translation>새 요청마다 `requests` 테이블에 완료 기록을 남기도록 `submit()` 함수를 고치세요. `scope`와 `rid`가 같은 기록이 이미 있으면 아무것도 추가하지 말고 `REPLAY n`을 반환하세요. n은 처음 만든 작업의 번호입니다.</translation>
    </message>
    <message>
        <source>Every request runs in a new process, so variables do not survive. Only the database can remember that a request was handled.</source>
        <translation>요청마다 새 프로세스가 실행되므로 변수는 남지 않습니다. 요청을 처리했다는 사실은 데이터베이스에만 남길 수 있습니다.</translation>
    </message>
    <message>
        <source>Before inserting the job, SELECT the row of `requests` with this `scope` and `rid`. `fetchone()` returns `None` if there is none. After inserting the job, INSERT that row, with the job ID in `result`. Pass values with `?` placeholders.</source>
        <translation>작업을 추가하기 전에 `requests`에서 `scope`와 `rid`가 같은 행을 SELECT하세요. 행이 없으면 `fetchone()`은 `None`을 반환합니다. 작업을 추가한 뒤에는 `result`에 작업 번호를 담아 그 행을 INSERT하세요. 값은 `?` 자리표시자로 전달하세요.</translation>
    </message>
    <message>
        <source>Put the lookup before the line that inserts the job, and the INSERT after it:</source>
        <translation>작업을 추가하는 줄 앞에는 조회를, 뒤에는 INSERT를 넣으세요.</translation>
    </message>
    <message>
        <source>Reject a reused request ID with another payload.</source>
        <translation>요청 번호가 같고 payload가 다르면 거절하세요.</translation>
    </message>
    <message>
        <source>A reused request ID is now rejected.</source>
        <translation>이제 잘못 재사용한 요청 번호를 거절합니다.</translation>
    </message>
    <message>
        <source>A client may reuse a request ID for different work by mistake. Replaying the old result would report success for work that was never done.</source>
        <translation>클라이언트가 실수로 다른 일에 같은 요청 번호를 쓸 수 있습니다. 이때 예전 결과를 돌려주면 하지도 않은 일을 성공했다고 알리게 됩니다.</translation>
    </message>
    <message>
        <source>If the record for `scope` and `rid` has a different `payload`, change nothing and return `PAYLOAD_CONFLICT`. The same payload must still get `REPLAY n`.</source>
        <translation>`scope`와 `rid`가 같은 완료 기록의 `payload`가 다르면 아무것도 바꾸지 말고 `PAYLOAD_CONFLICT`를 반환하세요. payload가 같으면 지금처럼 `REPLAY n`을 반환해야 합니다.</translation>
    </message>
    <message>
        <source>A request is a retry only if both its idempotency key and its payload match the record.</source>
        <translation>멱등성 키와 payload가 모두 완료 기록과 같아야 재시도입니다.</translation>
    </message>
    <message>
        <source>SELECT the stored `payload` along with `result`. Compare it exactly with the new one before you return `REPLAY n`.</source>
        <translation>`result`와 함께 저장된 `payload`도 SELECT하세요. `REPLAY n`을 반환하기 전에 새 payload와 정확히 같은지 비교하세요.</translation>
    </message>
    <message>
        <source>Put this right after the lookup, where `old[0]` is the stored payload:</source>
        <translation>조회 바로 뒤에 다음 코드를 넣으세요. `old[0]`은 저장된 payload입니다.</translation>
    </message>
    <message>
        <source>Survive a crash at any line.</source>
        <translation>어느 줄에서 비정상 종료되어도 안전하게 만드세요.</translation>
    </message>
    <message>
        <source>Your handler survives a crash at any line.</source>
        <translation>어느 줄에서 비정상 종료되어도 안전합니다.</translation>
    </message>
    <message>
        <source>The test now kills your program at every point where it writes, and makes writes fail. Then the client retries.</source>
        <translation>이번 테스트는 쓰기가 일어나는 모든 지점에서 프로그램을 강제 종료하고, 쓰기 오류도 일으킵니다. 그런 다음 클라이언트가 재시도합니다.</translation>
    </message>
    <message>
        <source>After the retry there must be exactly one job. Make sure that the job and its record are either both stored or both missing, and reply only when they are stored.</source>
        <translation>재시도 뒤에는 작업이 정확히 하나여야 합니다. 작업과 완료 기록이 둘 다 저장되거나 둘 다 저장되지 않게 하고, 저장이 끝난 뒤에만 응답하세요.</translation>
    </message>
    <message>
        <source>In autocommit mode, each INSERT commits separately. What does the retry find after a crash between the two?</source>
        <translation>자동 커밋 모드에서는 INSERT가 하나씩 따로 커밋됩니다. 두 INSERT 사이에서 비정상 종료되면 재시도의 조회 결과는 어떻게 될까요?</translation>
    </message>
    <message>
        <source>Swapping the INSERTs only moves the problem. Put both in one transaction, which is atomic: execute `BEGIN` before the first, and `COMMIT` after the second and before `return`.</source>
        <translation>INSERT의 순서를 바꾸면 다른 문제가 생길 뿐입니다. 둘을 한 트랜잭션에 넣어 원자성을 확보하세요. 첫 INSERT 앞에서 `BEGIN`을, 두 번째 INSERT와 `return` 사이에서 `COMMIT`을 실행하면 됩니다.</translation>
    </message>
    <message>
        <source>Surround the two INSERTs like this:</source>
        <translation>두 INSERT를 다음과 같이 감싸세요.</translation>
    </message>
    <message>
        <source>Handle two copies of a request at once.</source>
        <translation>동시에 도착한 같은 요청 두 개를 처리하세요.</translation>
    </message>
    <message>
        <source>Your handler survives concurrent requests.</source>
        <translation>요청이 동시에 도착해도 안전합니다.</translation>
    </message>
    <message>
        <source>A retry can arrive while the first attempt is still running. The test now pauses your program at each step and runs a second process meanwhile.</source>
        <translation>첫 시도가 끝나기 전에 재시도가 도착할 수 있습니다. 이번 테스트는 프로그램을 곳곳에서 잠시 멈추고, 그사이 두 번째 프로세스를 실행합니다.</translation>
    </message>
    <message>
        <source>In every interleaving there must be one job, and both clients must get its ID. A process that fails without replying is retried, so the primary key of `requests` may already protect you: the second INSERT raises an exception, and its transaction rolls back. A better handler makes the second process wait and return `REPLAY n`.</source>
        <translation>어떤 실행 순서에서도 작업은 하나만 생기고 두 클라이언트 모두 그 번호를 받아야 합니다. 응답 없이 실패한 요청은 재시도되므로, `requests`의 기본 키만으로 이미 안전할 수도 있습니다. 두 번째 INSERT에서 예외가 나고 그 트랜잭션이 롤백되기 때문입니다. 더 나은 방법은 두 번째 프로세스가 기다렸다가 `REPLAY n`을 반환하게 하는 것입니다.</translation>
    </message>
    <message>
        <source>This is a check-then-act race: both processes can find no record before either has inserted one.</source>
        <translation>확인 후 행동(check-then-act) 경쟁 조건입니다. 아직 아무도 완료 기록을 추가하지 않았다면 두 프로세스 모두 기록이 없다고 판단할 수 있습니다.</translation>
    </message>
    <message>
        <source>Take the write lock before the lookup. A plain `BEGIN` takes it only at the first write. `BEGIN IMMEDIATE` takes it at once, so the second process waits and then finds the record.</source>
        <translation>조회하기 전에 쓰기 잠금을 잡으세요. 그냥 `BEGIN`은 처음 쓸 때에야 잠금을 잡습니다. `BEGIN IMMEDIATE`는 곧바로 잡으므로, 두 번째 프로세스는 기다렸다가 완료 기록을 찾게 됩니다.</translation>
    </message>
    <message>
        <source>Remove your `BEGIN`, and start the transaction before the lookup instead:</source>
        <translation>기존 `BEGIN`을 지우고, 조회 앞에서 트랜잭션을 시작하세요.</translation>
    </message>
    <message>
        <source>Keep every acknowledged job through a power cut.</source>
        <translation>전원이 차단되어도 응답한 작업을 잃지 않게 하세요.</translation>
    </message>
    <message>
        <source>Your handler survives every fault in the test.</source>
        <translation>테스트한 모든 장애를 견뎌 냈습니다.</translation>
    </message>
    <message>
        <source>A crash leaves the operating system’s page cache intact, but a power cut does not. The test now simulates power cuts, in which writes without an fsync may be lost.</source>
        <translation>운영체제의 페이지 캐시는 프로세스가 비정상 종료되어도 남지만, 전원이 차단되면 사라집니다. 이번 테스트는 fsync하지 않은 쓰기가 사라질 수 있는 전원 차단을 시뮬레이션합니다.</translation>
    </message>
    <message>
        <source>Once your program has replied `NEW n`, that job must survive, and the database must never be corrupted. Make each COMMIT durable.</source>
        <translation>`NEW n`이라고 응답한 작업은 반드시 남아야 하고, 데이터베이스가 손상되어서도 안 됩니다. 모든 COMMIT의 지속성을 보장하세요.</translation>
    </message>
    <message>
        <source>A COMMIT is durable only if SQLite calls fsync before it returns. One line of the starter turns that off.</source>
        <translation>COMMIT이 끝나기 전에 SQLite가 fsync를 호출해야 지속성이 보장됩니다. 시작 코드의 한 줄이 이 호출을 끄고 있습니다.</translation>
    </message>
    <message>
        <source>`path`: a SQLite database with the tables `jobs` and `requests` (see Schema)</source>
        <translation>`path`: `jobs`와 `requests` 테이블이 있는 SQLite 데이터베이스(‘스키마’ 참고)</translation>
    </message>
    <message>
        <source>`scope`, `rid`: the client and its request ID, which together are the idempotency key</source>
        <translation>`scope`, `rid`: 클라이언트와 요청 번호. 둘을 합친 것이 멱등성 키입니다.</translation>
    </message>
    <message>
        <source>`payload`: the work to do, stored in the job</source>
        <translation>`payload`: 작업에 저장할 요청 내용</translation>
    </message>
    <message>
        <source>Replies: `NEW n` for a new job with ID n, `REPLAY n` for a retry, or `PAYLOAD_CONFLICT`</source>
        <translation>응답: n번 작업을 새로 만들었으면 `NEW n`, 재시도이면 `REPLAY n`, 충돌이면 `PAYLOAD_CONFLICT`</translation>
    </message>
    <message>
        <source>Handles one request.</source>
        <translation>요청 하나를 처리합니다.</translation>
    </message>
    <message>
        <source>You improve this file in every stage.</source>
        <translation>단계마다 이 파일을 고쳐 나갑니다.</translation>
    </message>
    <message>
        <source>Press F5 to test it.</source>
        <translation>테스트하려면 F5를 누르세요.</translation>
    </message>
    <message>
        <source>To see it, press Send twice on the tab “Try it”, and watch the tables.</source>
        <translation>‘직접 실행’ 탭에서 ‘보내기’를 두 번 누르고 테이블을 확인해 보세요.</translation>
    </message>
    <message>
        <source>To do that by hand, open the tab “Try it”, click a line number to kill the process before that line, and press Send twice.</source>
        <translation>직접 해 보려면 ‘직접 실행’ 탭을 열고, 줄 번호를 클릭해 그 줄 직전에 강제 종료되게 한 뒤 ‘보내기’를 두 번 누르세요.</translation>
    </message>
    <message>
        <source>The starter connects with `isolation_level=None`, which is autocommit mode: Python never begins a transaction for you, not even in `with db:`. Keep the PRAGMA outside any transaction.</source>
        <translation>시작 코드의 `isolation_level=None`은 자동 커밋 모드를 뜻합니다. 이 모드에서는 `with db:` 안에서도 Python이 트랜잭션을 대신 시작하지 않습니다. PRAGMA는 트랜잭션 밖에 두세요.</translation>
    </message>
    <message>
        <source>Change the line that sets `synchronous=OFF`, and keep its indentation:</source>
        <translation>`synchronous=OFF`를 설정하는 줄을 들여쓰기는 그대로 두고 다음과 같이 고치세요.</translation>
    </message>
    <message>
        <source>`submit()` returns the reply as a string, and the last line of the file prints it</source>
        <translation>`submit()`은 응답을 문자열로 반환하고, 파일의 마지막 줄이 이를 출력합니다</translation>
    </message>
    <message>
        <source>Send exactly one email for each job.</source>
        <translation>작업마다 메일을 정확히 한 통 보내세요.</translation>
    </message>
    <message>
        <source>Every job gets exactly one email.</source>
        <translation>모든 작업에 메일이 정확히 한 통 나갑니다.</translation>
    </message>
    <message>
        <source>The test kills either function, loses calls and replies, and takes the service down for 12 hours. Two relays, or a relay and a request, may run at once. The relay runs hourly, in simulated time, during the outage and for up to a day after the last fault.</source>
        <translation>테스트는 두 함수를 강제 종료하고, 호출과 응답을 유실시키고, 서비스를 12시간 중단합니다. 전달 프로세스 두 개가, 또는 전달 프로세스와 요청이 동시에 실행될 수 있습니다. 전달 프로세스는 시뮬레이션 시간으로 한 시간마다 실행되며, 서비스가 중단된 동안과 마지막 장애 뒤 하루까지 이어집니다.</translation>
    </message>
    <message>
        <source>No transaction covers both the database and the email service. But a row that says “send this email” can be committed atomically with the job.</source>
        <translation>데이터베이스와 메일 서비스를 함께 묶는 트랜잭션은 없습니다. 하지만 “이 메일을 보낼 것”이라는 행은 작업과 함께 원자적으로 커밋할 수 있습니다.</translation>
    </message>
    <message>
        <source>In `submit()`, INSERT an outbox row before COMMIT, in place of the call. The relay reads the unsent rows, and marks each one only after `mail()` has returned or was rejected. A crash in between repeats the call, so the key must be the same in every pass.</source>
        <translation>`submit()`에서는 호출하는 대신 COMMIT 전에 아웃박스 행을 INSERT하세요. 전달 프로세스는 보내지 않은 행을 읽고, `mail()`이 반환하거나 거절된 뒤에만 그 행을 표시합니다. 그 사이에 비정상 종료되면 다시 호출하므로 키는 매번 같아야 합니다.</translation>
    </message>
    <message>
        <source>The core of the relay, on a connection with `isolation_level=None`:</source>
        <translation>`isolation_level=None`으로 연결했을 때, 전달 프로세스의 핵심은 다음과 같습니다.</translation>
    </message>
    <message>
        <source>A rejected email is dropped, and blocks no other.</source>
        <translation>거절된 메일은 버리며, 그 때문에 다른 메일이 막히지 않습니다.</translation>
    </message>
    <message>
        <source>No call to `mail()` holds the write lock.</source>
        <translation>쓰기 잠금을 쥔 채 `mail()`을 호출하지 않습니다.</translation>
    </message>
    <message>
        <source>Charge exactly once for each request.</source>
        <translation>요청마다 정확히 한 번 결제하세요.</translation>
    </message>
    <message>
        <source>Every acknowledged request has exactly one charge.</source>
        <translation>성공으로 응답한 요청마다 결제가 정확히 한 건입니다.</translation>
    </message>
    <message>
        <source>The usual replies hold. If a failed attempt has already charged, the same `scope` and `rid` with another payload get `PAYLOAD_CONFLICT`.</source>
        <translation>응답 규칙은 그대로입니다. 실패한 시도가 이미 결제했다면, 같은 `scope`와 `rid`에 다른 payload가 올 때 `PAYLOAD_CONFLICT`로 응답합니다.</translation>
    </message>
    <message>
        <source>Retry safely, and know when to stop.</source>
        <translation>안전하게 재시도하고, 제때 멈추세요.</translation>
    </message>
    <message>
        <source>Your client retries safely.</source>
        <translation>클라이언트가 안전하게 재시도합니다.</translation>
    </message>
    <message>
        <source>Now write the other side. `send(scope, payload)` places one order with `services.post()`, and returns the job’s ID, `&quot;FAILED&quot;` or `&quot;UNKNOWN&quot;`. The starter uses a new key for each attempt, so a lost reply creates two jobs.</source>
        <translation>이번에는 반대쪽을 작성합니다. `send(scope, payload)`는 `services.post()`로 주문 하나를 보내고 작업 번호, `&quot;FAILED&quot;`, `&quot;UNKNOWN&quot;` 중 하나를 반환합니다. 시작 코드는 시도할 때마다 새 키를 쓰므로, 응답이 유실되면 작업이 두 개 생깁니다.</translation>
    </message>
    <message>
        <source>A timeout does not say whether the job was created. A retry is safe only with the same key, and only while the server remembers that key.</source>
        <translation>타임아웃만으로는 작업이 생겼는지 알 수 없습니다. 재시도는 같은 키를 쓸 때, 그리고 서버가 그 키를 기억하는 동안에만 안전합니다.</translation>
    </message>
    <message>
        <source>After timeouts, retry for about five minutes, then return `&quot;UNKNOWN&quot;`. The server forgets a key after ten minutes, and one timeout can take any time.</source>
        <translation>타임아웃이 나면 약 5분 동안 재시도한 뒤 `&quot;UNKNOWN&quot;`을 반환합니다. 키는 10분 뒤 만료되고, 타임아웃 한 번에 걸리는 시간은 정해져 있지 않습니다.</translation>
    </message>
    <message>
        <source>Returns an ID. With a key that the service knows, it does nothing and returns the first ID.</source>
        <translation>ID를 반환합니다. 이미 처리된 키라면 아무것도 하지 않고 처음 발급한 ID를 반환합니다.</translation>
    </message>
    <message>
        <source>All scopes share one set of keys.</source>
        <translation>키는 scope가 달라도 겹치면 안 됩니다.</translation>
    </message>
    <message>
        <source>All scopes share one set of keys, which never expire.</source>
        <translation>키는 scope가 달라도 겹치면 안 되며, 만료되지 않습니다.</translation>
    </message>
    <message>
        <source>`services.Timeout`: the call may or may not have taken effect</source>
        <translation>`services.Timeout`: 호출이 처리됐을 수도, 아닐 수도 있음</translation>
    </message>
    <message>
        <source>`services.KeyConflict`: the key was used with another scope or payload</source>
        <translation>`services.KeyConflict`: 같은 키를 다른 scope나 payload에 쓴 적이 있음</translation>
    </message>
    <message>
        <source>Retry Lab imports your file. Put your own experiments under `if __name__ == &quot;__main__&quot;:`.</source>
        <translation>Retry Lab은 파일을 import합니다. 직접 실험하는 코드는 `if __name__ == &quot;__main__&quot;:` 아래에 두세요.</translation>
    </message>
    <message>
        <source>In “Repair”, you race a supplied handler and repair it. This is your own handler: can it fail in the same way?</source>
        <translation>‘고치기’에서는 제공된 핸들러에서 경쟁을 일으키고 고칩니다. 이번에는 직접 작성한 핸들러입니다. 같은 방식으로 실패할 수 있을까요?</translation>
    </message>
    <message>
        <source>Race this handler into a duplicate job, then repair it.</source>
        <translation>이 핸들러에서 경쟁으로 중복 작업을 만든 뒤 고치세요.</translation>
    </message>
    <message>
        <source>Your repair survives concurrent requests.</source>
        <translation>고친 핸들러가 동시에 오는 요청을 견딥니다.</translation>
    </message>
    <message>
        <source>Step both processes past the SELECT before either commits. `INSERT OR IGNORE` then hides the primary key conflict. To repair it, make the lookup and the INSERTs one write transaction.</source>
        <translation>두 프로세스가 모두 SELECT를 지날 때까지 어느 쪽도 커밋하지 않게 하세요. 그러면 `INSERT OR IGNORE`가 기본 키 충돌을 숨깁니다. 고치려면 조회와 INSERT를 쓰기 트랜잭션 하나로 묶으세요.</translation>
    </message>
    <message>
        <source>Move this line above the lookup:</source>
        <translation>이 줄을 조회 위로 옮기세요.</translation>
    </message>
    <message>
        <source>`submit()` returns the reply as a string. After an exception or a crash, the client may retry.</source>
        <translation>`submit()`은 응답을 문자열로 반환합니다. 예외나 비정상 종료 뒤에는 클라이언트가 재시도할 수 있습니다.</translation>
    </message>
    <message>
        <source>each statement commits</source>
        <translation>트랜잭션을 직접 시작하지</translation>
    </message>
    <message>
        <source>by itself, unless you begin a transaction.</source>
        <translation>않으면 문장마다 따로 커밋됩니다.</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>스키마</translation>
    </message>
    <message>
        <source>To test it: %1</source>
        <translation>테스트 방법: %1</translation>
    </message>
    <message>
        <source>services.py is the supplied module. Choose another name.</source>
        <translation>services.py는 제공되는 모듈의 이름입니다. 다른 이름을 고르세요.</translation>
    </message>
    <message>
        <source>The test kills `submit()`, loses calls and replies, takes the service down, and runs two requests at once. Other requests may arrive before a retry, which can come up to a day later. You need not handle `Rejected`.</source>
        <translation>테스트는 `submit()`을 강제 종료하고, 호출과 응답을 유실시키고, 서비스를 중단하고, 요청 두 개를 동시에 실행합니다. 재시도는 최대 하루 뒤에 올 수 있고, 그 전에 다른 요청이 올 수도 있습니다. `Rejected`는 처리하지 않아도 됩니다.</translation>
    </message>
    <message>
        <source>Then change the code so that every interleaving leaves one job, and press F5. The test pauses the handler at each step, and runs a second process meanwhile. Every reply must be correct, also after a crash. A process that fails without replying is retried.</source>
        <translation>그런 다음 어떤 실행 순서에서도 작업이 하나만 남도록 코드를 고치고 F5를 누르세요. 테스트는 단계마다 핸들러를 멈추고 그사이에 두 번째 프로세스를 실행합니다. 비정상 종료 뒤에도 모든 응답이 올바라야 합니다. 응답 없이 실패한 요청은 재시도됩니다.</translation>
    </message>
    <message>
        <source>This is the strict durability rule. Neither the starter’s settings nor SQLite’s defaults meet it.</source>
        <translation>이를 엄격한 지속성 기준이라고 합니다. 시작 코드의 설정이나 SQLite의 기본 설정으로는 부족합니다.</translation>
    </message>
    <message>
        <source>Each committed job gets exactly one email, with its request’s scope and payload unchanged, even if `submit()` crashes and the client never retries. Retries and conflicts get their usual replies. Nothing else is sent, and once everything is delivered, the relay stops calling.</source>
        <translation>`submit()`이 비정상 종료되고 클라이언트가 재시도하지 않더라도, 커밋된 작업마다 요청의 scope와 payload를 그대로 담은 메일이 정확히 한 통 나갑니다. 재시도와 충돌에는 평소대로 응답합니다. 다른 메일은 보내지 않으며, 모두 전달한 뒤에는 더 호출하지 않습니다.</translation>
    </message>
    <message>
        <source>`submit()` replies as usual while the email service is down, and the email is sent later.</source>
        <translation>메일 서비스가 중단된 동안에도 `submit()`은 평소대로 응답하고, 메일은 나중에 나갑니다.</translation>
    </message>
    <message>
        <source>No email is lost or sent twice when the relay crashes, a call times out, the service is down, or another relay or a request runs at the same time.</source>
        <translation>전달 프로세스가 비정상 종료되거나, 호출이 타임아웃되거나, 서비스가 중단되거나, 다른 전달 프로세스나 요청이 동시에 실행되어도 메일이 유실되거나 두 번 나가지 않습니다.</translation>
    </message>
    <message>
        <source>A request that got `NEW` or `REPLAY` has exactly one charge, even if an earlier attempt crashed. One `scope` and `rid` never have more than one, even if no reply was given.</source>
        <translation>앞선 시도가 비정상 종료되었더라도, `NEW`나 `REPLAY` 응답을 받은 요청에는 결제가 정확히 한 건 있습니다. 응답하지 못한 경우에도 같은 `scope`와 `rid`의 결제는 한 건을 넘지 않습니다.</translation>
    </message>
    <message>
        <source>The same holds after a timeout. `submit()` may then end without a reply, by raising the exception. Once the service works, a retry must get one.</source>
        <translation>타임아웃이 난 뒤에도 마찬가지입니다. 이때 `submit()`은 예외를 그대로 던지고 응답 없이 끝나도 됩니다. 서비스가 복구된 뒤의 재시도에는 반드시 응답합니다.</translation>
    </message>
    <message>
        <source>Each `scope` and `rid` get their own charge, with the scope and payload unchanged, even if other requests arrive between a failed attempt and its retry.</source>
        <translation>실패한 시도와 재시도 사이에 다른 요청이 도착하더라도, `scope`와 `rid`의 쌍마다 scope와 payload를 그대로 담은 결제가 따로 생깁니다.</translation>
    </message>
    <message>
        <source>Two requests that run at once get correct replies, and no `scope` and `rid` are charged twice.</source>
        <translation>두 요청이 동시에 실행되어도 올바르게 응답하며, 같은 `scope`와 `rid`를 두 번 결제하지 않습니다.</translation>
    </message>
    <message>
        <source>The test loses calls and replies, rejects an order, and takes the server down for a minute or for longer. Time is simulated: `time.sleep()` returns at once, and sleeps and timeouts advance the clocks of `time` and `datetime`. The client is never killed, but its process may run for hours and place thousands of orders.</source>
        <translation>테스트는 호출과 응답을 유실시키고, 주문을 거절하고, 서버를 1분 이상 중단시킵니다. 시간은 시뮬레이션입니다. `time.sleep()`은 바로 반환하며, 대기와 타임아웃만큼 `time`과 `datetime`의 시계가 흐릅니다. 클라이언트를 강제 종료하지는 않지만, 프로세스 하나가 몇 시간 동안 실행되며 주문을 수천 건 보낼 수 있습니다.</translation>
    </message>
    <message>
        <source>Before the loop, create one key with `uuid.uuid4()`, and a deadline from `time.monotonic()`. Check the clock before each attempt: counting attempts ignores slow timeouts. Double the wait up to a limit, and sleep for a random part of it.</source>
        <translation>반복문에 들어가기 전에 `uuid.uuid4()`로 키를 하나 만들고 `time.monotonic()`으로 기한을 정하세요. 시도 횟수만 세면 느린 타임아웃을 놓치므로, 시도하기 전마다 시계를 확인하세요. 대기 시간은 상한까지 두 배씩 늘리고, 그 안에서 무작위로 고른 시간만큼 기다리세요.</translation>
    </message>
    <message>
        <source>With `import random` and `import time`, the loop looks like this:</source>
        <translation>`import random`과 `import time`을 추가하면 반복문은 다음과 같습니다.</translation>
    </message>
    <message>
        <source>Each call of `send()` is a new order, even with the same arguments, in the same process or another. It creates at most one job, with its scope and payload unchanged, and returns that job’s ID even if one call or reply is lost.</source>
        <translation>인수가 같아도, 어느 프로세스에서 호출해도 `send()` 호출은 매번 새 주문입니다. 주문 하나는 scope와 payload를 그대로 담은 작업을 최대 하나 만들고, 호출이나 응답이 한 번 유실되어도 그 작업 번호를 반환합니다.</translation>
    </message>
    <message>
        <source>Backoff is judged by the load on a server that is down, with timeouts of one second. After the first minute, make at most 50 calls in any minute; a client that never waits makes 60. The load must also fall: the longest wait is at least a second, and at least twice the first.</source>
        <translation>백오프는 중단된 서버에 주는 부하로 판정하며, 이때 타임아웃은 1초입니다. 처음 1분이 지난 뒤에는 어느 1분 동안에도 50번을 넘게 호출하면 안 됩니다. 전혀 기다리지 않는 클라이언트는 60번 호출합니다. 또한 부하가 줄어들어야 합니다. 가장 긴 대기 시간은 1초 이상이고, 첫 대기 시간의 두 배 이상이어야 합니다.</translation>
    </message>
    <message>
        <source>These rules are what is tested and scored. With partial credit, each is worth the same, but a program that does no better than the starter earns nothing.</source>
        <translation>테스트와 채점은 이 규칙들을 기준으로 합니다. 부분 점수를 줄 때 규칙별 배점은 같지만, 시작 코드보다 나아진 것이 없으면 0점입니다.</translation>
    </message>
    <message>
        <source>The starter sends an email after COMMIT, so a crash in between loses it. Replace this dual write with a transactional outbox: `submit()` stores what must be sent, and `relay(path)`, which runs in another process, sends it in one pass and returns. You may use the table `outbox` (see Schema) or your own; the test reads neither.</source>
        <translation>시작 코드는 COMMIT 뒤에 메일을 보내므로, 그 사이에 비정상 종료되면 메일이 유실됩니다. 이 이중 쓰기를 아웃박스로 바꾸세요. `submit()`은 보낼 내용을 저장하고, 다른 프로세스에서 실행되는 `relay(path)`는 이를 한 차례 보낸 뒤 반환합니다. `outbox` 테이블(스키마 참고)이나 직접 만든 테이블을 써도 되며, 테스트는 이 테이블들의 내용을 검사하지 않습니다.</translation>
    </message>
    <message>
        <source>After `Rejected`, return `&quot;FAILED&quot;` at once.</source>
        <translation>`Rejected`를 받으면 즉시 `&quot;FAILED&quot;`를 반환합니다.</translation>
    </message>
    <message>
        <source>`services.Rejected`: the call can never succeed; the scope `&quot;nobody&quot;` causes this</source>
        <translation>`services.Rejected`: 다시 호출해도 성공할 수 없음(scope가 `&quot;nobody&quot;`일 때)</translation>
    </message>
    <message>
        <source>This handler deduplicates retries and survives crashes, but it has a race condition. On the tab “Try it”, press “Send and step” twice, then step the two processes so that both insert a job.</source>
        <translation>이 핸들러는 재시도의 중복을 제거하고 비정상 종료도 견디지만, 경쟁 조건이 있습니다. ‘직접 실행’ 탭에서 ‘보내고 단계 실행’을 두 번 누른 뒤, 두 프로세스가 모두 작업을 넣도록 진행해 보세요.</translation>
    </message>
    <message>
        <source>A retry gets the first result.</source>
        <translation>재시도에는 첫 결과를 돌려줍니다.</translation>
    </message>
    <message>
        <source>Same key, other payload: not a retry.</source>
        <translation>키가 같아도 내용이 다르면 재시도가 아닙니다.</translation>
    </message>
    <message>
        <source>Commit the job and its record together.</source>
        <translation>작업과 완료 기록을 함께 커밋합니다.</translation>
    </message>
    <message>
        <source>Take the write lock before the lookup.</source>
        <translation>조회하기 전에 쓰기 잠금을 잡습니다.</translation>
    </message>
    <message>
        <source>Even the last commit survives a power cut.</source>
        <translation>전원이 끊겨도 마지막 커밋까지 남습니다.</translation>
    </message>
    <message>
        <source>Commits together with the job.</source>
        <translation>작업과 함께 커밋됩니다.</translation>
    </message>
    <message>
        <source>Every attempt sends the same key.</source>
        <translation>모든 시도에 같은 키를 씁니다.</translation>
    </message>
    <message>
        <source>Mark it only after the call.</source>
        <translation>호출이 끝난 뒤에만 완료로 표시합니다.</translation>
    </message>
    <message>
        <source>Resume an unfinished payment.</source>
        <translation>끝나지 않은 결제를 이어서 합니다.</translation>
    </message>
    <message>
        <source>Stop before the server forgets the key.</source>
        <translation>서버에서 키가 만료되기 전에 멈춥니다.</translation>
    </message>
    <message>
        <source>Exponential backoff with jitter.</source>
        <translation>지수 백오프에 지터를 적용합니다.</translation>
    </message>
    <message>
        <source>The starter charges inside its transaction, so a crash before COMMIT makes the retry charge again. Follow the design “payment with recovery points”: commit the job and its record, charge with a key, mark the job as paid, and reply. You may add a table. Retries must end before the service forgets the key; this one never does.</source>
        <translation>시작 코드는 트랜잭션 안에서 결제하므로, COMMIT 전에 비정상 종료되면 재시도가 또 결제합니다. ‘복구 지점이 있는 결제’ 설계를 따라 작업과 완료 기록을 커밋하고, 키를 붙여 결제하고, 결제 완료로 표시한 뒤 응답하세요. 테이블을 추가해도 됩니다. 재시도는 서비스가 키를 잊기 전에 끝나야 하는데, 이 과제의 서비스는 키를 잊지 않습니다.</translation>
    </message>
    <message>
        <source>A record no longer proves that the charge was made. A retry that finds an unpaid job must charge before it replies, and the service must recognise a repeated call.</source>
        <translation>이제는 완료 기록이 있어도 결제되었다고 단정할 수 없습니다. 결제되지 않은 작업을 찾은 재시도는 응답하기 전에 결제해야 하고, 서비스는 반복된 호출을 알아볼 수 있어야 합니다.</translation>
    </message>
    <message>
        <source>Derive the key from `scope` and `rid` alone. List the paid jobs in a table of your own. Let a `Timeout` end the request without a reply.</source>
        <translation>키는 `scope`와 `rid`만으로 만드세요. 결제를 마친 작업은 테이블을 따로 만들어 기록합니다. `Timeout`이 나면 응답 없이 요청을 끝내세요.</translation>
    </message>
    <message>
        <source>Remove the call, and add this function. Call it just before you return `NEW`, and with `old[1]` as the job just before you return `REPLAY`:</source>
        <translation>기존 호출을 지우고 아래 함수를 추가하세요. `NEW`를 반환하기 직전에 호출하고, `REPLAY`를 반환하기 직전에도 `job` 자리에 `old[1]`을 넘겨 호출합니다.</translation>
    </message>
    <message>
        <source>`PRAGMA synchronous` controls fsync, and must be set before the transaction begins. With the default, `FULL`, the deleted journal can reappear and roll back the last commit. On Linux, `EXTRA` syncs the directory after the deletion, which prevents that. In WAL mode, `FULL` is enough, but `PRAGMA journal_mode=WAL` may fail without waiting for a lock, and must then be retried.</source>
        <translation>fsync는 `PRAGMA synchronous`로 제어하며, 트랜잭션을 시작하기 전에 설정해야 합니다. 기본값인 `FULL`에서는 삭제된 저널이 다시 나타나 마지막 커밋이 롤백될 수 있습니다. Linux에서 `EXTRA`는 삭제한 뒤에도 디렉터리를 fsync하여 이를 막습니다. WAL 모드에서는 `FULL`로 충분합니다. 다만 `PRAGMA journal_mode=WAL`은 잠금을 기다리지 않고 실패할 수 있으므로, 그때는 재시도해야 합니다.</translation>
    </message>
</context>
<context>
    <name>StepBranch</name>
    <message>
        <source>If a result is found, skip: %1. If the record has no result yet, resume with its job.</source>
        <translation>결과가 있으면 %1 단계를 건너뜁니다. 기록에 아직 결과가 없으면 그 작업을 이어서 처리합니다.</translation>
    </message>
    <message>
        <source>If a result or an unexpired lease is found, skip: %1.</source>
        <translation>결과가 있거나 임대가 아직 유효하면 %1 단계를 건너뜁니다.</translation>
    </message>
    <message>
        <source>If a record is found, skip: %1.</source>
        <translation>기록이 있으면 %1 단계를 건너뜁니다.</translation>
    </message>
    <message>
        <source>If another attempt has taken the key, skip: %1.</source>
        <translation>다른 시도가 키를 선점했으면 %1 단계를 건너뜁니다.</translation>
    </message>
    <message>
        <source>If the version has changed, skip: %1.</source>
        <translation>버전이 바뀌었으면 %1 단계를 건너뜁니다.</translation>
    </message>
    <message>
        <source>If the request is too old, skip: %1.</source>
        <translation>요청이 너무 오래되었으면 %1 단계를 건너뜁니다.</translation>
    </message>
    <message>
        <source>If there is no unsent message, skip: %1.</source>
        <translation>보낼 메시지가 없으면 %1 단계를 건너뜁니다.</translation>
    </message>
</context>
<context>
    <name>StorageLayers</name>
    <message>
        <source>job %1</source>
        <translation>작업 #%1</translation>
    </message>
    <message>
        <source>record %1</source>
        <translation>완료 기록 %1</translation>
    </message>
    <message>
        <source>message %1, marked as sent</source>
        <translation>메시지 %1 (발송 완료 표시)</translation>
    </message>
    <message>
        <source>message %1</source>
        <translation>메시지 %1</translation>
    </message>
    <message>
        <source>deletion of the journal</source>
        <translation>저널 삭제</translation>
    </message>
    <message>
        <source>truncation of the journal</source>
        <translation>저널 비우기</translation>
    </message>
    <message>
        <source>zeroed journal header</source>
        <translation>0으로 덮어쓴 저널 헤더</translation>
    </message>
    <message>
        <source>journal (old pages)</source>
        <translation>저널 (이전 페이지)</translation>
    </message>
    <message>
        <source>directory</source>
        <translation>디렉터리</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>저널</translation>
    </message>
    <message>
        <source>database</source>
        <translation>데이터베이스</translation>
    </message>
    <message>
        <source>write() at commit</source>
        <translation>커밋할 때 write()</translation>
    </message>
    <message>
        <source>fsync() skipped at %1</source>
        <translation>%1에서는 fsync() 생략</translation>
    </message>
    <message>
        <source>Where the data is</source>
        <translation>데이터의 현재 위치</translation>
    </message>
    <message>
        <source>Process memory</source>
        <translation>프로세스 메모리</translation>
    </message>
    <message>
        <source>lost in a kill or a power cut</source>
        <translation>강제 종료나 전원 차단 시 사라짐</translation>
    </message>
    <message>
        <source>OS page cache</source>
        <translation>OS 페이지 캐시</translation>
    </message>
    <message>
        <source>survives a kill only</source>
        <translation>전원이 끊기면 사라짐</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>디스크</translation>
    </message>
    <message>
        <source>Where the data was at the kill</source>
        <translation>강제 종료 순간의 데이터 위치</translation>
    </message>
    <message>
        <source>wiped by the kill</source>
        <translation>강제 종료로 사라짐</translation>
    </message>
    <message>
        <source>survived the kill</source>
        <translation>강제 종료에도 유지됨</translation>
    </message>
    <message>
        <source>Where the data was at the simulated power cut</source>
        <translation>전원 차단(시뮬레이션) 순간의 데이터 위치</translation>
    </message>
    <message>
        <source>wiped by the power cut</source>
        <translation>전원 차단으로 사라짐</translation>
    </message>
    <message>
        <source>Only data that was synced is certain to be on disk.</source>
        <translation>디스크에 있다고 확신할 수 있는 것은 동기화된 데이터뿐입니다.</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <translation>%1 (유실)</translation>
    </message>
    <message>
        <source>%1 (not committed)</source>
        <translation>%1 (커밋 전)</translation>
    </message>
    <message>
        <source>%1 (not durable yet)</source>
        <translation>%1 (아직 지속성 없음)</translation>
    </message>
    <message>
        <source>older rows: %L1</source>
        <translation>이전 행 %L1개</translation>
    </message>
    <message>
        <source>no rows</source>
        <translation>행 없음</translation>
    </message>
    <message>
        <source>journal (can undo the commit)</source>
        <translation>저널 (커밋을 되돌릴 수 있음)</translation>
    </message>
    <message>
        <source>fsync() × %1; %2 omits a final one</source>
        <translation>fsync() × %1 (%2 수준은 마지막 fsync를 하지 않음)</translation>
    </message>
    <message>
        <source>survives a power cut</source>
        <translation>전원 차단에도 유지됨</translation>
    </message>
    <message>
        <source>record %1, in progress</source>
        <translation>완료 기록 %1, 처리 중</translation>
    </message>
    <message>
        <source>fsync() × %1, including %2 to create the WAL</source>
        <translation>fsync() × %1 (WAL 생성에 %2번 포함)</translation>
    </message>
    <message>
        <source>corrupt database file</source>
        <translation>손상된 데이터베이스 파일</translation>
    </message>
    <message>
        <source>part of the journal</source>
        <translation>저널의 일부</translation>
    </message>
    <message>
        <source>Only part of the unsynced journal reached the disk, and replaying it corrupted the database.</source>
        <translation>동기화되지 않은 저널이 일부만 디스크에 남았고, 이것으로 복구하다 데이터베이스가 손상되었습니다.</translation>
    </message>
    <message>
        <source>The data at the last kill (client %1)</source>
        <translation>마지막 강제 종료 시점의 데이터(클라이언트 %1)</translation>
    </message>
    <message>
        <source>The data at the last kill (queue %1)</source>
        <translation>마지막 강제 종료 시점의 데이터(큐 %1)</translation>
    </message>
    <message>
        <source>update of %1</source>
        <translation>%1 갱신</translation>
    </message>
    <message>
        <source>The OS is still running, so it keeps its page cache and writes any unsynced pages to disk later.</source>
        <translation>운영체제는 계속 실행 중이므로 페이지 캐시를 유지하고, 동기화되지 않은 페이지가 있으면 나중에 디스크에 씁니다.</translation>
    </message>
    <message>
        <source>The page cache survived, but the commit was incomplete, so SQLite discarded its rows.</source>
        <translation>페이지 캐시는 남았지만 커밋이 끝나지 않았으므로 SQLite가 그 행을 버렸습니다.</translation>
    </message>
    <message>
        <source>worker %1: %2 keys</source>
        <translation>worker %1: 키 %2개</translation>
    </message>
    <message>
        <source>worker %1: key %2</source>
        <translation>worker %1: 키 %2</translation>
    </message>
    <message>
        <source>job %1 (new row, same id)</source>
        <translation>작업 #%1 (id가 같은 새 행)</translation>
    </message>
</context>
<context>
    <name>Subject</name>
    <message>
        <source>Current value</source>
        <translation>현재 값</translation>
    </message>
    <message>
        <source>%1 = “%2”, set by %3</source>
        <translation>%1 = “%2” (설정한 요청: %3)</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>설정되지 않음</translation>
    </message>
    <message>
        <source>Lease (%1 s)</source>
        <translation>임대 (%1초)</translation>
    </message>
    <message>
        <source>%1 s left</source>
        <translation>%1초 남음</translation>
    </message>
    <message>
        <source>expired; a retry can take over</source>
        <translation>만료됨, 재시도가 넘겨받을 수 있음</translation>
    </message>
    <message>
        <source>no key is in progress</source>
        <translation>처리 중인 키 없음</translation>
    </message>
</context>
<context>
    <name>Suggestion</name>
    <message>
        <source>a receiver that deduplicates</source>
        <translation>받는 쪽의 중복 제거</translation>
    </message>
    <message>
        <source>retry with the same ID</source>
        <translation>같은 번호로 재시도</translation>
    </message>
    <message>
        <source>exponential backoff</source>
        <translation>지수 백오프</translation>
    </message>
    <message>
        <source>Next: another kill breaks it</source>
        <translation>다음: 다른 강제 종료에는 실패</translation>
    </message>
    <message>
        <source>Next: a kill breaks it</source>
        <translation>다음: 강제 종료에는 실패</translation>
    </message>
    <message>
        <source>Next: another race breaks it</source>
        <translation>다음: 다른 경쟁에는 실패</translation>
    </message>
    <message>
        <source>Next: a race breaks it</source>
        <translation>다음: 경쟁에는 실패</translation>
    </message>
    <message>
        <source>Next: another power cut breaks it</source>
        <translation>다음: 다른 전원 차단에는 실패</translation>
    </message>
    <message>
        <source>Next: a power cut breaks it</source>
        <translation>다음: 전원 차단에는 실패</translation>
    </message>
    <message>
        <source>Next: a reused ID breaks it</source>
        <translation>다음: 번호 재사용에는 실패</translation>
    </message>
    <message>
        <source>Next: a retry after expiry breaks it</source>
        <translation>다음: 기록이 만료된 뒤의 재시도에는 실패</translation>
    </message>
    <message>
        <source>All five hold with default clients and retention: try traffic</source>
        <translation>기본 클라이언트·보관 설정에서 다섯 장애 모두 견딤: 트래픽 실행</translation>
    </message>
    <message>
        <source>Fix: %1</source>
        <translation>해결: %1</translation>
    </message>
    <message>
        <source>Run a failure that the search has found for this design and level</source>
        <translation>탐색이 이 설계와 수준에서 찾은 실패를 실행합니다</translation>
    </message>
    <message>
        <source>Let five clients send continuously while workers are killed at random points</source>
        <translation>클라이언트 5개가 요청을 계속 보내는 동안 worker를 임의 지점에서 강제 종료합니다</translation>
    </message>
    <message>
        <source>Repeat the fault with this change, which a run in the background has already tried</source>
        <translation>이렇게 바꾸고 같은 장애를 다시 일으킵니다. 백그라운드 실행으로 미리 확인한 변경입니다.</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>트래픽</translation>
    </message>
    <message>
        <source>Counterexample</source>
        <translation>반례</translation>
    </message>
</context>
<context>
    <name>TextFile</name>
    <message>
        <source>The file is empty.</source>
        <translation>파일이 비어 있습니다.</translation>
    </message>
    <message>
        <source>The file is too large: the limit is %L1 JSON values.</source>
        <translation>파일이 너무 큽니다. JSON 값은 최대 %L1개입니다.</translation>
    </message>
    <message>
        <source>The file is not valid UTF-8. Save it again with UTF-8 encoding.</source>
        <translation>올바른 UTF-8 파일이 아닙니다. UTF-8 인코딩으로 다시 저장하세요.</translation>
    </message>
    <message>
        <source>%1, in or just before “%2”. Check the commas, brackets and quotes; JSON allows neither comments nor curly quotes</source>
        <translation>‘%2’ 부분이나 바로 앞에 오류가 있습니다(%1). 쉼표, 괄호, 따옴표를 확인하세요. JSON에는 주석과 둥근 따옴표를 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>double the backslash in “%1”</source>
        <translation>‘%1’ 부분의 백슬래시를 두 번 쓰세요</translation>
    </message>
    <message>
        <source>a field is repeated in “%1”; keep only one</source>
        <translation>‘%1’ 부분의 필드가 중복됩니다. 하나만 남기세요</translation>
    </message>
</context>
<context>
    <name>Timeline</name>
    <message>
        <source>killed</source>
        <translation>강제 종료</translation>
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
        <source>waits for the lock</source>
        <translation>잠금 대기</translation>
    </message>
    <message>
        <source>%1, late</source>
        <translation>%1, 늦음</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>롤백</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>클라이언트 %1</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>손상</translation>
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
        <source>waits for a worker</source>
        <translation>빈 worker를 기다림</translation>
    </message>
    <message>
        <source>request lost</source>
        <translation>요청 유실</translation>
    </message>
    <message>
        <source>cache</source>
        <translation>캐시</translation>
    </message>
    <message>
        <source>%1, attempt %2</source>
        <translation>%1, %2 번째</translation>
    </message>
    <message>
        <source>attempt %1</source>
        <translation>%1 번째 시도</translation>
    </message>
    <message>
        <source>cache hit</source>
        <translation>캐시에 있음</translation>
    </message>
    <message>
        <source>cache miss</source>
        <translation>캐시에 없음</translation>
    </message>
    <message>
        <source>key cached</source>
        <translation>키 저장됨</translation>
    </message>
    <message>
        <source>delayed</source>
        <translation>지연</translation>
    </message>
    <message>
        <source>exited</source>
        <translation>종료</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>처리 중</translation>
    </message>
    <message>
        <source>no record</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>ack</source>
        <translation>ack</translation>
    </message>
    <message>
        <source>1 job</source>
        <translation>작업 1</translation>
    </message>
    <message>
        <source>%1 jobs</source>
        <translation>작업 %1</translation>
    </message>
    <message>
        <source>1 record</source>
        <translation>완료 기록 1</translation>
    </message>
    <message>
        <source>%1 records</source>
        <translation>완료 기록 %1</translation>
    </message>
    <message>
        <source>no ack</source>
        <translation>ack 없음</translation>
    </message>
    <message>
        <source>power cut (simulated)</source>
        <translation>전원 차단(시뮬레이션)</translation>
    </message>
    <message>
        <source>marked as sent</source>
        <translation>발송 완료로 표시</translation>
    </message>
    <message>
        <source>value “%1”</source>
        <translation>값 “%1”</translation>
    </message>
    <message>
        <source>%1 (in progress)</source>
        <translation>%1(처리 중)</translation>
    </message>
    <message>
        <source>last fsync missing</source>
        <translation>마지막 fsync 없음</translation>
    </message>
    <message>
        <source>queue</source>
        <translation>큐</translation>
    </message>
    <message>
        <source>client</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>queue %1</source>
        <translation>큐 %1</translation>
    </message>
    <message>
        <source>reply lost</source>
        <translation>응답 유실</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>backoff %1</source>
        <translation>백오프 %1</translation>
    </message>
    <message>
        <source>1 request</source>
        <translation>요청 1개</translation>
    </message>
    <message>
        <source>%1 requests</source>
        <translation>요청 %1개</translation>
    </message>
    <message>
        <source>first attempts: %1</source>
        <translation>첫 시도: %1</translation>
    </message>
    <message>
        <source>retries: %1</source>
        <translation>재시도: %1</translation>
    </message>
    <message>
        <source>attempts sent over time</source>
        <translation>시간에 따른 시도 수</translation>
    </message>
    <message>
        <source>delivery %1</source>
        <translation>%1 번째 전달</translation>
    </message>
    <message>
        <source>database</source>
        <translation>데이터베이스</translation>
    </message>
    <message>
        <source>relay</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>worker</translation>
    </message>
    <message>
        <source>‹ All requests</source>
        <translation>‹ 모든 요청</translation>
    </message>
    <message>
        <source>ack lost</source>
        <translation>ack 유실</translation>
    </message>
    <message>
        <source>consumer</source>
        <translation>소비자</translation>
    </message>
    <message>
        <source>consumer %1</source>
        <translation>소비자 %1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>시작 전</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>유휴</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>retry in %1</source>
        <translation>%1 뒤 재시도</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>대기열에 있음</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>응답 대기</translation>
    </message>
    <message>
        <source>One cell per request.</source>
        <translation>한 칸이 요청 하나입니다.</translation>
    </message>
    <message>
        <source>Each cell shows the worst of %1 requests.</source>
        <translation>한 칸은 요청 %1건 중 가장 나쁜 결과입니다.</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>커밋됨</translation>
    </message>
    <message>
        <source>Sends a request, and retries it if no reply arrives.</source>
        <translation>요청을 보내고, 응답이 없으면 재시도합니다.</translation>
    </message>
    <message>
        <source>A real server process. It can be killed at any step.</source>
        <translation>실제 서버 프로세스입니다. 어느 단계에서든 강제 종료될 수 있습니다.</translation>
    </message>
    <message>
        <source>A real SQLite file. Committed rows outlive the worker.</source>
        <translation>실제 SQLite 파일입니다. 커밋된 행은 worker가 종료되어도 남습니다.</translation>
    </message>
    <message>
        <source>request</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>응답</translation>
    </message>
    <message>
        <source>cached keys: %L1</source>
        <translation>캐시 키 %L1개</translation>
    </message>
    <message>
        <source>down</source>
        <translation>중단됨</translation>
    </message>
    <message>
        <source>while idle</source>
        <translation>유휴 상태</translation>
    </message>
    <message>
        <source>The earlier run keeps only its results. To see its steps, run its settings again.</source>
        <translation>이전 실행은 결과만 남아 있습니다. 처리 단계를 보려면 그 설정으로 다시 실행하세요.</translation>
    </message>
    <message>
        <source>cache cleared</source>
        <translation>캐시 비움</translation>
    </message>
    <message>
        <source>%1, scope “%2”</source>
        <translation>%1, scope “%2”</translation>
    </message>
    <message>
        <source>key rejected: different payload</source>
        <translation>키 거절: 내용이 다름</translation>
    </message>
    <message>
        <source>gave up</source>
        <translation>포기함</translation>
    </message>
    <message>
        <source>about to retry</source>
        <translation>곧 재시도</translation>
    </message>
    <message>
        <source>Click a cell for another request</source>
        <translation>다른 요청을 보려면 칸을 클릭하세요</translation>
    </message>
    <message>
        <source>caller</source>
        <translation>호출자</translation>
    </message>
    <message>
        <source>process</source>
        <translation>프로세스</translation>
    </message>
    <message>
        <source>process %1</source>
        <translation>프로세스 %1</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 변경됨</translation>
    </message>
    <message>
        <source>same key</source>
        <translation>같은 키</translation>
    </message>
    <message>
        <source>another key</source>
        <translation>다른 키</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>키 %1</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>%1 시점</translation>
    </message>
    <message>
        <source>a duplicate</source>
        <translation>중복</translation>
    </message>
    <message>
        <source>a wrong reply</source>
        <translation>잘못된 응답</translation>
    </message>
    <message>
        <source>the check fails here</source>
        <translation>여기서 검사 실패</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>%1에 전달</translation>
    </message>
    <message>
        <source>caught</source>
        <translation>예외 처리됨</translation>
    </message>
    <message>
        <source>not caught</source>
        <translation>예외 미처리</translation>
    </message>
    <message>
        <source>injected</source>
        <translation>주입됨</translation>
    </message>
    <message>
        <source>the file is read again</source>
        <translation>파일 다시 읽음</translation>
    </message>
    <message>
        <source>but a job is missing</source>
        <translation>하지만 작업 누락</translation>
    </message>
    <message>
        <source>but the email is missing</source>
        <translation>하지만 메일 누락</translation>
    </message>
    <message>
        <source>but the charge is missing</source>
        <translation>하지만 결제 누락</translation>
    </message>
    <message>
        <source>without its record</source>
        <translation>완료 기록은 없음</translation>
    </message>
    <message>
        <source>never completed</source>
        <translation>끝내 미완료</translation>
    </message>
    <message>
        <source>still unsent</source>
        <translation>발송 표시 없음</translation>
    </message>
    <message>
        <source>so it looks new</source>
        <translation>새 요청으로 판단</translation>
    </message>
    <message>
        <source>so it runs again</source>
        <translation>그래서 재실행</translation>
    </message>
    <message>
        <source>a second operation</source>
        <translation>별개의 연산</translation>
    </message>
    <message>
        <source>so it looks done</source>
        <translation>완료로 판단</translation>
    </message>
    <message>
        <source>unsent again</source>
        <translation>다시 미발송</translation>
    </message>
    <message>
        <source>the key is gone</source>
        <translation>키 사라짐</translation>
    </message>
    <message>
        <source>not durable</source>
        <translation>지속성 없음</translation>
    </message>
    <message>
        <source>replaces the newer value</source>
        <translation>더 새로운 값을 덮어씀</translation>
    </message>
    <message>
        <source>never delivered</source>
        <translation>끝내 미전달</translation>
    </message>
    <message>
        <source>before the email</source>
        <translation>메일 발송 전</translation>
    </message>
    <message>
        <source>before the work is done</source>
        <translation>처리가 끝나기 전</translation>
    </message>
    <message>
        <source>not marked as sent</source>
        <translation>발송 표시 전</translation>
    </message>
    <message>
        <source>deliveries %1 to %2: %3</source>
        <translation>전달 %1~%2회차: %3</translation>
    </message>
    <message>
        <source>attempts %1 to %2: %3</source>
        <translation>시도 %1~%2회차: %3</translation>
    </message>
    <message>
        <source>same steps as above</source>
        <translation>위와 같은 단계</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>그 외 %1개</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>%1번 줄</translation>
    </message>
    <message>
        <source>this request’s rows</source>
        <translation>이 요청의 행</translation>
    </message>
    <message>
        <source>the clock is set back by %1</source>
        <translation>시계를 %1 되돌림</translation>
    </message>
    <message>
        <source>the clock jumps by %1</source>
        <translation>시계를 %1 건너뜀</translation>
    </message>
    <message>
        <source>another program changes the file</source>
        <translation>다른 프로그램이 파일 변경</translation>
    </message>
    <message>
        <source>fails the integrity check</source>
        <translation>무결성 검사 실패</translation>
    </message>
    <message>
        <source>rows of an earlier run</source>
        <translation>이전 실행이 남긴 행</translation>
    </message>
    <message>
        <source>effects of an earlier run</source>
        <translation>이전 실행이 남긴 효과</translation>
    </message>
    <message>
        <source>delayed by %1</source>
        <translation>%1 지연</translation>
    </message>
    <message>
        <source>delayed in the network</source>
        <translation>네트워크에서 메시지 지연</translation>
    </message>
    <message>
        <source>duplicated in the network</source>
        <translation>네트워크에서 메시지 복제</translation>
    </message>
    <message>
        <source>reaches %1</source>
        <translation>%1에 도착</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>전송</translation>
    </message>
    <message>
        <source>too late, ignored</source>
        <translation>응답이 늦어 무시됨</translation>
    </message>
    <message>
        <source>arrives</source>
        <translation>도착</translation>
    </message>
    <message>
        <source>no ack: timeout after %1</source>
        <translation>ack 없음: %1 뒤 타임아웃</translation>
    </message>
    <message>
        <source>no reply: timeout after %1</source>
        <translation>응답 없음: %1 뒤 타임아웃</translation>
    </message>
    <message>
        <source>backs off</source>
        <translation>백오프</translation>
    </message>
    <message>
        <source>no backoff</source>
        <translation>백오프 없음</translation>
    </message>
    <message>
        <source>waits %1</source>
        <translation>%1 대기</translation>
    </message>
    <message>
        <source>waits for the lock, up to %1</source>
        <translation>잠금 대기, 최대 %1</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>잠김</translation>
    </message>
    <message>
        <source>reconciliation requests a charge</source>
        <translation>대사 중 결제 요청</translation>
    </message>
    <message>
        <source>the service handles the last call</source>
        <translation>서비스가 마지막 호출 처리</translation>
    </message>
    <message>
        <source>reconciliation refunds a charge</source>
        <translation>대사 중 결제 환불</translation>
    </message>
    <message>
        <source>the service crashes</source>
        <translation>서비스 비정상 종료</translation>
    </message>
    <message>
        <source>during %1</source>
        <translation>%1 도중</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 직전</translation>
    </message>
    <message>
        <source>killed manually</source>
        <translation>수동 강제 종료</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>재시작</translation>
    </message>
    <message>
        <source>a commit is lost</source>
        <translation>커밋 유실</translation>
    </message>
    <message>
        <source>the keys in the memory of %1 expire</source>
        <translation>%1 메모리의 키 만료</translation>
    </message>
    <message>
        <source>the records are deleted</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>cached keys expire</source>
        <translation>캐시 키 만료</translation>
    </message>
    <message>
        <source>the keys are deleted</source>
        <translation>키 삭제</translation>
    </message>
    <message>
        <source>the file is checked</source>
        <translation>파일 검사</translation>
    </message>
    <message>
        <source>while it handles %1</source>
        <translation>%1 처리 도중</translation>
    </message>
    <message>
        <source>%1 commits</source>
        <translation>%1 커밋</translation>
    </message>
    <message>
        <source>email service</source>
        <translation>메일 서비스</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>결제</translation>
    </message>
    <message>
        <source>%1, delivery %2</source>
        <translation>%1, %2 번째 전달</translation>
    </message>
    <message>
        <source>key taken</source>
        <translation>키가 이미 있음</translation>
    </message>
    <message>
        <source>failed: %1</source>
        <translation>실패: %1</translation>
    </message>
    <message>
        <source>lease expired, key taken over</source>
        <translation>임대 만료, 키 넘겨받음</translation>
    </message>
    <message>
        <source>message %1</source>
        <translation>메시지 %1</translation>
    </message>
    <message>
        <source>no unsent message</source>
        <translation>미발송 메시지 없음</translation>
    </message>
    <message>
        <source>found job %1</source>
        <translation>작업 #%1 찾음</translation>
    </message>
    <message>
        <source>job %1</source>
        <translation>작업 #%1</translation>
    </message>
    <message>
        <source>no reply, outcome unknown</source>
        <translation>응답 없음, 결과 모름</translation>
    </message>
    <message>
        <source>deduplicated</source>
        <translation>중복 제거됨</translation>
    </message>
    <message>
        <source>synced</source>
        <translation>동기화됨</translation>
    </message>
    <message>
        <source>not synced</source>
        <translation>동기화 안 됨</translation>
    </message>
    <message>
        <source>the journal restores 1 page</source>
        <translation>저널로 페이지 1개 복원</translation>
    </message>
    <message>
        <source>the journal restores %1 pages</source>
        <translation>저널로 페이지 %1개 복원</translation>
    </message>
    <message>
        <source>1 email</source>
        <translation>메일 1통</translation>
    </message>
    <message>
        <source>%1 emails</source>
        <translation>메일 %1통</translation>
    </message>
    <message>
        <source>1 charge</source>
        <translation>결제 1건</translation>
    </message>
    <message>
        <source>%1 charges</source>
        <translation>결제 %1건</translation>
    </message>
    <message>
        <source>Select a request to see its trace</source>
        <translation>요청을 선택하면 트레이스가 보입니다</translation>
    </message>
    <message>
        <source>Select a request under “After” to see its trace</source>
        <translation>‘변경 후’의 요청을 선택하면 트레이스가 보입니다</translation>
    </message>
    <message>
        <source>with a reused ID</source>
        <translation>재사용된 번호</translation>
    </message>
    <message>
        <source>for a different payload</source>
        <translation>내용이 다른 요청의 결과</translation>
    </message>
    <message>
        <source>success is reported</source>
        <translation>성공으로 응답</translation>
    </message>
    <message>
        <source>a new ID</source>
        <translation>새 요청 번호</translation>
    </message>
    <message>
        <source>so the charge is missing</source>
        <translation>결제가 사라짐</translation>
    </message>
    <message>
        <source>worker of %1</source>
        <translation>%1의 worker</translation>
    </message>
    <message>
        <source>after its last step</source>
        <translation>마지막 단계 후</translation>
    </message>
    <message>
        <source>%1 crashes</source>
        <translation>%1 비정상 종료</translation>
    </message>
    <message>
        <source>no value from this request</source>
        <translation>이 요청이 쓴 값 아님</translation>
    </message>
    <message>
        <source>and it stays reserved</source>
        <translation>예약된 채로 남음</translation>
    </message>
    <message>
        <source>expired records stay until the next request</source>
        <translation>만료된 기록은 다음 요청까지 남음</translation>
    </message>
    <message>
        <source>%1 (sent by the user)</source>
        <translation>%1 (수동 전송)</translation>
    </message>
    <message>
        <source>waits for a consumer</source>
        <translation>소비자 대기</translation>
    </message>
    <message>
        <source>no cached key survives</source>
        <translation>캐시의 키는 모두 사라짐</translation>
    </message>
    <message>
        <source>inside %1, before “%2”</source>
        <translation>%1 도중, ‘%2’ 직전</translation>
    </message>
    <message>
        <source>at %1; retention %2</source>
        <translation>%1 시점, 보관 기간 %2</translation>
    </message>
    <message>
        <source>records are purged</source>
        <translation>만료된 기록 삭제</translation>
    </message>
    <message>
        <source>this request had none</source>
        <translation>이 요청의 기록은 없었음</translation>
    </message>
    <message>
        <source>these requests’ rows</source>
        <translation>이 요청들의 행</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%2의 %1</translation>
    </message>
    <message>
        <source>%1, counted in whole seconds</source>
        <translation>%1, 초 단위로 계산</translation>
    </message>
    <message>
        <source>lost in the network</source>
        <translation>네트워크에서 메시지 유실</translation>
    </message>
    <message>
        <source>and the worker never records it</source>
        <translation>worker는 이를 기록하지 못함</translation>
    </message>
    <message>
        <source>so it does not start</source>
        <translation>작업을 시작하지 않음</translation>
    </message>
    <message>
        <source>so the work goes on</source>
        <translation>작업을 이어서 진행</translation>
    </message>
    <message>
        <source>so no second email</source>
        <translation>메일 중복 없음</translation>
    </message>
    <message>
        <source>so no second charge</source>
        <translation>결제 중복 없음</translation>
    </message>
    <message>
        <source>the email stays in the outbox</source>
        <translation>메일은 아웃박스에 남음</translation>
    </message>
    <message>
        <source>the uncommitted job is gone</source>
        <translation>커밋 전의 작업은 사라짐</translation>
    </message>
    <message>
        <source>%L1 times; only the final state is recorded</source>
        <translation>%L1회, 마지막 상태만 기록됨</translation>
    </message>
    <message>
        <source>%1 + %2 rejected</source>
        <translation>%1 + 거부 %2개</translation>
    </message>
    <message>
        <source>the same value again</source>
        <translation>같은 값을 다시 설정</translation>
    </message>
    <message>
        <source>waiting requests are dropped</source>
        <translation>대기 중이던 요청은 버려짐</translation>
    </message>
    <message>
        <source>it had stored nothing</source>
        <translation>이 시도는 저장한 것이 없음</translation>
    </message>
    <message>
        <source>so its job is undone</source>
        <translation>이 시도의 작업은 취소됨</translation>
    </message>
    <message>
        <source>so no duplicate job</source>
        <translation>작업 중복 없음</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>%1 뒤</translation>
    </message>
    <message>
        <source>DB rollback</source>
        <translation>DB만 롤백</translation>
    </message>
    <message>
        <source>same steps, backoff %1</source>
        <translation>같은 단계, 백오프 %1</translation>
    </message>
    <message>
        <source>same steps, backoff %1 to %2</source>
        <translation>같은 단계, 백오프 %1~%2</translation>
    </message>
    <message>
        <source>waits for the lock held by %1, up to %2</source>
        <translation>잠금 대기(%1 보유), 최대 %2</translation>
    </message>
    <message>
        <source>locked by %1</source>
        <translation>잠김(%1 보유)</translation>
    </message>
    <message>
        <source>polls the outbox</source>
        <translation>아웃박스 확인</translation>
    </message>
    <message>
        <source>message received</source>
        <translation>메시지 받음</translation>
    </message>
    <message>
        <source>request received</source>
        <translation>요청 받음</translation>
    </message>
    <message>
        <source>Click a cell to see its trace.</source>
        <translation>칸을 클릭하면 트레이스가 보입니다.</translation>
    </message>
    <message>
        <source>time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>%1 of %2 have a reply</source>
        <translation>%2개 중 %1개 응답 받음</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>진행</translation>
    </message>
    <message>
        <source>Cut power</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Time out the lock wait</source>
        <translation>잠금 대기 타임아웃</translation>
    </message>
    <message>
        <source>Show its trace</source>
        <translation>트레이스 보기</translation>
    </message>
    <message>
        <source>Time out</source>
        <translation>타임아웃</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>복제</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>지연</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>전달</translation>
    </message>
    <message>
        <source>%1 unsent</source>
        <translation>미전송 %1</translation>
    </message>
    <message>
        <source>deduplicates</source>
        <translation>중복 제거함</translation>
    </message>
    <message>
        <source>does not deduplicate</source>
        <translation>중복 제거 안 함</translation>
    </message>
    <message>
        <source>the server lost power</source>
        <translation>서버 전원 차단</translation>
    </message>
    <message>
        <source>1 process</source>
        <translation>프로세스 1개</translation>
    </message>
    <message>
        <source>%1 processes</source>
        <translation>프로세스 %1개</translation>
    </message>
    <message>
        <source>%1, %2 killed</source>
        <translation>%1, 강제 종료 %2개</translation>
    </message>
    <message>
        <source>job</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>record</source>
        <translation>완료 기록</translation>
    </message>
    <message>
        <source>message</source>
        <translation>메시지</translation>
    </message>
    <message>
        <source>%1 more: %2</source>
        <translation>그 외 %1개: %2</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>커밋 안 됨</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>전송 중</translation>
    </message>
    <message>
        <source>reply to %1, attempt %2</source>
        <translation>%1의 %2 번째 시도에 대한 응답</translation>
    </message>
    <message>
        <source>request of %1, attempt %2</source>
        <translation>%1의 %2 번째 요청</translation>
    </message>
    <message>
        <source>holds the lock</source>
        <translation>잠금 보유</translation>
    </message>
    <message>
        <source>next: %1</source>
        <translation>다음: %1</translation>
    </message>
    <message>
        <source>Fold the diagram</source>
        <translation>구성도 접기</translation>
    </message>
    <message>
        <source>Uncover</source>
        <translation>보이기</translation>
    </message>
    <message>
        <source>Uncover the server (Ctrl+H)</source>
        <translation>서버 보이기 (Ctrl+H)</translation>
    </message>
    <message>
        <source>Cover</source>
        <translation>가리기</translation>
    </message>
    <message>
        <source>Cover the server (Ctrl+H)</source>
        <translation>서버 가리기 (Ctrl+H)</translation>
    </message>
    <message>
        <source>server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>Show the next client</source>
        <translation>다음 클라이언트 보기</translation>
    </message>
    <message>
        <source>Unfold the diagram</source>
        <translation>구성도 펼치기</translation>
    </message>
    <message>
        <source>(expired)</source>
        <translation>(만료됨)</translation>
    </message>
    <message>
        <source>(deleted)</source>
        <translation>(삭제됨)</translation>
    </message>
</context>
<context>
    <name>TrafficCaption</name>
    <message>
        <source>kill %1, %2</source>
        <translation>강제 종료: %1, %2</translation>
    </message>
    <message>
        <source>records deleted: %L1</source>
        <translation>완료 기록 %L1개 삭제</translation>
    </message>
    <message>
        <source>corrupt database</source>
        <translation>데이터베이스 손상</translation>
    </message>
    <message>
        <source>0 duplicated, 0 lost</source>
        <translation>중복 0건, 유실 0건</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>지금까지 %1</translation>
    </message>
    <message>
        <source>Before · %1</source>
        <translation>변경 전 · %1</translation>
    </message>
    <message>
        <source>After · %1</source>
        <translation>변경 후 · %1</translation>
    </message>
    <message>
        <source>requests: %L1</source>
        <translation>요청 %L1건</translation>
    </message>
    <message>
        <source>kills: %L1</source>
        <translation>강제 종료 %L1번</translation>
    </message>
    <message>
        <source>retries: %L1</source>
        <translation>재시도 %L1번</translation>
    </message>
    <message>
        <source>fsyncs: %L1</source>
        <translation>fsync %L1번</translation>
    </message>
    <message>
        <source>%1, with a deduplicating receiver</source>
        <translation>%1, 받는 쪽에서 중복 제거</translation>
    </message>
    <message>
        <source>kills by hand</source>
        <translation>수동 강제 종료</translation>
    </message>
    <message>
        <source>power cut still to come</source>
        <translation>전원 차단 예정</translation>
    </message>
    <message>
        <source>simulated power cut (outcome %1)</source>
        <translation>전원 차단(시뮬레이션, 결과 %1)</translation>
    </message>
    <message>
        <source>no kills</source>
        <translation>강제 종료 없음</translation>
    </message>
    <message>
        <source>no power cut</source>
        <translation>전원 차단 없음</translation>
    </message>
    <message>
        <source>no records deleted</source>
        <translation>완료 기록 삭제 없음</translation>
    </message>
    <message>
        <source>one power cut (target: %1), %2</source>
        <translation>전원 차단 1회(대상: %1), %2</translation>
    </message>
    <message>
        <source>one power cut (target: %1), %2, or earlier after the chosen reply</source>
        <translation>전원 차단 1회(대상: %1), %2 또는 그보다 먼저 오는 지정한 응답 뒤</translation>
    </message>
    <message>
        <source>simulated power cut (worst outcome)</source>
        <translation>전원 차단 시뮬레이션(최악의 결과)</translation>
    </message>
    <message>
        <source>lost replies: %L1</source>
        <translation>응답 유실 %L1번</translation>
    </message>
</context>
<context>
    <name>TryHeadline</name>
    <message>
        <source>An earlier request went wrong, so this one is not checked. Press Empty tables to start again.</source>
        <translation>앞선 요청에서 문제가 생겨 이번 요청은 검사하지 않습니다. ‘테이블 비우기’를 눌러 다시 시작하세요.</translation>
    </message>
    <message>
        <source>Line %1 was never reached, so the process was not killed.</source>
        <translation>%1번 줄에 도달하지 않아 프로세스를 강제 종료하지 않았습니다.</translation>
    </message>
    <message>
        <source>It had committed a job and a record.</source>
        <translation>작업과 기록을 모두 커밋한 뒤였습니다.</translation>
    </message>
    <message>
        <source>It had committed a job, but no record.</source>
        <translation>작업은 커밋했지만 기록은 커밋하지 않은 상태였습니다.</translation>
    </message>
    <message>
        <source>It had committed a record, but no job.</source>
        <translation>기록은 커밋했지만 작업은 커밋하지 않은 상태였습니다.</translation>
    </message>
    <message>
        <source>It had committed no new job or record.</source>
        <translation>그때까지 새로 커밋한 작업이나 기록은 없었습니다.</translation>
    </message>
    <message>
        <source>The previous attempt was killed before line %1.</source>
        <translation>이전 시도는 %1번 줄 직전에 강제 종료되었습니다.</translation>
    </message>
    <message>
        <source>The previous attempt was killed.</source>
        <translation>이전 시도는 강제 종료되었습니다.</translation>
    </message>
    <message>
        <source>Process %1 is running, last seen at line %2.</source>
        <translation>%1번 프로세스가 실행 중입니다(최근 위치: %2번 줄).</translation>
    </message>
    <message>
        <source>Process %1 is starting.</source>
        <translation>%1번 프로세스를 시작하고 있습니다.</translation>
    </message>
    <message>
        <source>Process %1 sleeps at line %2.</source>
        <translation>%1번 프로세스가 %2번 줄의 sleep에서 대기 중입니다.</translation>
    </message>
    <message>
        <source>Process %1 waits for the write lock at line %2.</source>
        <translation>%1번 프로세스가 %2번 줄에서 쓰기 잠금을 기다립니다.</translation>
    </message>
    <message>
        <source>Process %1 waits for a lock at line %2.</source>
        <translation>%1번 프로세스가 %2번 줄에서 잠금을 기다립니다.</translation>
    </message>
    <message>
        <source>Process %1 was killed before line %2.</source>
        <translation>%1번 프로세스가 %2번 줄 직전에 강제 종료되었습니다.</translation>
    </message>
    <message>
        <source>Process %1 was killed, last seen at line %2.</source>
        <translation>%1번 프로세스가 강제 종료되었습니다(최근 위치: %2번 줄).</translation>
    </message>
    <message>
        <source>Process %1 was killed.</source>
        <translation>%1번 프로세스가 강제 종료되었습니다.</translation>
    </message>
    <message>
        <source>Process %1 replied %2.</source>
        <translation>%1번 프로세스의 응답은 %2입니다.</translation>
    </message>
    <message>
        <source>Process %1 ended without a reply.</source>
        <translation>%1번 프로세스가 응답 없이 끝났습니다.</translation>
    </message>
    <message>
        <source>Step, continue or kill process %1. The wait does not time out while that process is paused.</source>
        <translation>%1번 프로세스를 진행하거나 강제 종료하세요. 그 프로세스가 일시 정지된 동안에는 타임아웃이 나지 않습니다.</translation>
    </message>
    <message>
        <source>If it does not end, press Kill.</source>
        <translation>끝나지 않으면 ‘강제 종료’를 누르세요.</translation>
    </message>
    <message>
        <source>Sending now starts a second process.</source>
        <translation>지금 요청을 보내면 두 번째 프로세스가 시작됩니다.</translation>
    </message>
    <message>
        <source>Line %1: %2.</source>
        <translation>%1번 줄: %2.</translation>
    </message>
    <message>
        <source>The client already has its reply.</source>
        <translation>클라이언트는 이미 응답을 받았습니다.</translation>
    </message>
    <message>
        <source>The client got no reply. Press Send to retry.</source>
        <translation>클라이언트는 응답을 받지 못했습니다. ‘보내기’를 눌러 재시도하세요.</translation>
    </message>
    <message>
        <source>To take the path of a new request, change rid or press Empty tables.</source>
        <translation>새 요청의 경로를 실행하려면 rid를 바꾸거나 ‘테이블 비우기’를 누르세요.</translation>
    </message>
    <message>
        <source>Nothing went wrong this time. Press Empty tables before you try another case.</source>
        <translation>이번에는 문제가 없었습니다. 다른 경우를 해 보려면 먼저 ‘테이블 비우기’를 누르세요.</translation>
    </message>
    <message>
        <source>Send the same request again to retry it.</source>
        <translation>같은 요청을 다시 보내면 재시도가 됩니다.</translation>
    </message>
    <message>
        <source>No job was added. To send a new request, change rid or press Empty tables.</source>
        <translation>추가된 작업은 없습니다. 새 요청을 보내려면 rid를 바꾸거나 ‘테이블 비우기’를 누르세요.</translation>
    </message>
    <message>
        <source>Rows from an earlier version of the code may be the cause. Press Empty tables, and try again.</source>
        <translation>이전 버전의 코드가 남긴 행 때문일 수 있습니다. ‘테이블 비우기’를 누르고 다시 해 보세요.</translation>
    </message>
    <message>
        <source>The handler could not run.</source>
        <translation>핸들러를 실행하지 못했습니다.</translation>
    </message>
    <message>
        <source>Send a request to your handler.</source>
        <translation>내 핸들러에 요청을 보내 보세요.</translation>
    </message>
    <message>
        <source>It runs in a real process, on a real SQLite file.</source>
        <translation>실제 프로세스가 실제 SQLite 파일로 요청을 처리합니다.</translation>
    </message>
    <message>
        <source>The code has changed.</source>
        <translation>코드가 바뀌었습니다.</translation>
    </message>
    <message>
        <source>Race this supplied handler into a duplicate job.</source>
        <translation>예제 핸들러에 경쟁을 일으켜 중복 작업을 만들어 보세요.</translation>
    </message>
    <message>
        <source>No duplicate yet. Press Empty tables, start two processes, and step both past the SELECT before either commits.</source>
        <translation>아직 중복이 없습니다. ‘테이블 비우기’를 누르고 프로세스 2개를 시작한 뒤, 둘 다 SELECT를 실행할 때까지 어느 쪽도 커밋하지 않게 하세요.</translation>
    </message>
    <message>
        <source>Process %1 is paused before line %2.</source>
        <translation>%1번 프로세스가 %2번 줄 직전에 멈춰 있습니다.</translation>
    </message>
    <message>
        <source>An edit removes the kill point and kills paused processes. The tables keep their rows until you press Empty tables.</source>
        <translation>코드를 고치면 종료 지점이 해제되고 일시 정지된 프로세스는 강제 종료됩니다. 테이블의 행은 ‘테이블 비우기’를 누를 때까지 남습니다.</translation>
    </message>
    <message>
        <source>A client that gets no reply retries. Press Send to do so.</source>
        <translation>응답을 받지 못한 클라이언트는 재시도합니다. ‘보내기’를 눌러 보세요.</translation>
    </message>
    <message>
        <source>No rollback undoes what the service has done: %1.</source>
        <translation>서비스가 이미 처리한 것(%1)은 롤백되지 않습니다.</translation>
    </message>
    <message>
        <source>Calls: %1, of which timed out: %2.</source>
        <translation>호출 %1번, 그중 타임아웃 %2번.</translation>
    </message>
    <message>
        <source>Jobs: %1, emails: %2.</source>
        <translation>작업 %1개, 메일 %2통.</translation>
    </message>
    <message>
        <source>Time taken: %1. Jobs created: %2.</source>
        <translation>걸린 시간 %1, 생긴 작업 %2개.</translation>
    </message>
    <message>
        <source>Process %1 ended without a result.</source>
        <translation>%1번 프로세스가 반환값 없이 끝났습니다.</translation>
    </message>
    <message>
        <source>A row marked ◌ is not committed yet.</source>
        <translation>◌ 표시가 있는 행은 아직 커밋되지 않았습니다.</translation>
    </message>
    <message>
        <source>Press Run relay for the next pass.</source>
        <translation>‘전달 실행’을 눌러 한 차례 전달하세요.</translation>
    </message>
    <message>
        <source>The caller never learns the result.</source>
        <translation>호출자는 결과를 알 수 없습니다.</translation>
    </message>
    <message>
        <source>Place an order with your client.</source>
        <translation>작성한 클라이언트로 주문을 보내세요.</translation>
    </message>
    <message>
        <source>It runs in a real process, against a simulated server.</source>
        <translation>실제 프로세스에서 실행되며, 서버는 시뮬레이션입니다.</translation>
    </message>
    <message>
        <source>Your race created a duplicate job.</source>
        <translation>경쟁으로 중복 작업이 생겼습니다.</translation>
    </message>
    <message>
        <source>Both looked up the key before either had committed, and INSERT OR IGNORE hid the primary key conflict. Now repair the code, and press F5.</source>
        <translation>아직 어느 쪽도 커밋하지 않았을 때 둘 다 키를 조회했고, INSERT OR IGNORE가 기본 키 충돌을 숨겼습니다. 이제 코드를 고치고 F5를 누르세요.</translation>
    </message>
    <message>
        <source>A job has no email, and the relay sent nothing.</source>
        <translation>메일이 없는 작업이 있는데, 전달 프로세스는 아무것도 보내지 않았습니다.</translation>
    </message>
    <message>
        <source>Unless a later pass sends it, the email is lost.</source>
        <translation>다음 실행에서도 보내지 않으면 그 메일은 유실됩니다.</translation>
    </message>
    <message>
        <source>Rejected: %1.</source>
        <translation>거절: %1회.</translation>
    </message>
    <message>
        <source>Press “Send and step” twice to start two processes. Then choose which one takes each step.</source>
        <translation>‘보내고 단계 실행’을 두 번 눌러 프로세스 2개를 시작한 뒤, 원하는 순서로 한 단계씩 진행하세요.</translation>
    </message>
</context>
<context>
    <name>TryMarks</name>
    <message>
        <source>process %1 waits</source>
        <translation>프로세스 %1 대기 중</translation>
    </message>
    <message>
        <source>process %1</source>
        <translation>프로세스 %1</translation>
    </message>
    <message>
        <source>stopped here</source>
        <translation>여기서 중단됨</translation>
    </message>
    <message>
        <source>caught %1</source>
        <translation>처리한 예외: %1</translation>
    </message>
    <message>
        <source>process %1: %2</source>
        <translation>프로세스 %1: %2</translation>
    </message>
    <message>
        <source>no row</source>
        <translation>조회 결과 없음</translation>
    </message>
    <message>
        <source>found %1</source>
        <translation>조회 결과 %1</translation>
    </message>
    <message>
        <source>both: %1</source>
        <translation>둘 다: %1</translation>
    </message>
    <message>
        <source>earlier kill</source>
        <translation>이전 종료 지점</translation>
    </message>
    <message>
        <source>killed before line %1</source>
        <translation>%1번 줄 직전에 강제 종료됨</translation>
    </message>
</context>
<context>
    <name>UnsavedCode</name>
    <message>
        <source>%1 contains unsaved code, but its original file is unknown.</source>
        <translation>%1에 저장되지 않은 코드가 있지만, 원본 파일을 알 수 없습니다.</translation>
    </message>
    <message>
        <source>Your code was not restored. %1 The code is still in %2</source>
        <translation>코드를 복원하지 못했습니다. %1 코드는 다음 파일에 남아 있습니다: %2</translation>
    </message>
    <message>
        <source>%1 has been changed or removed.</source>
        <translation>%1 파일이 바뀌었거나 삭제되었습니다.</translation>
    </message>
</context>
<context>
    <name>UseCase</name>
    <message>
        <source>a row in the same database</source>
        <translation>같은 데이터베이스에 행 추가</translation>
    </message>
    <message>
        <source>retries after the record has expired</source>
        <translation>기록이 만료된 뒤에도 오는 재시도</translation>
    </message>
    <message>
        <source>A late client gets EXPIRED, and does not learn whether its request succeeded.</source>
        <translation>늦게 재시도한 클라이언트는 EXPIRED를 받으므로 요청이 성공했는지 알 수 없습니다.</translation>
    </message>
    <message>
        <source>a payment, or a service that deduplicates</source>
        <translation>결제 등 중복을 제거하는 서비스</translation>
    </message>
    <message>
        <source>Stop retrying before the other service forgets the idempotency key. Some payment services keep keys for only 24 hours.</source>
        <translation>상대 서비스에서 멱등성 키가 만료되기 전에 재시도를 끝내세요. 키를 24시간만 보관하는 결제 서비스도 있습니다.</translation>
    </message>
    <message>
        <source>Keep the records for longer than clients may retry. A key on the job avoids that, but only if each request inserts one row that is never deleted.</source>
        <translation>완료 기록은 클라이언트가 재시도할 수 있는 기간보다 오래 보관하세요. 키를 작업 행에 저장하면 그럴 필요가 없지만, 요청마다 행을 하나만 넣고 그 행을 지우지 않아야 합니다.</translation>
    </message>
    <message>
        <source>Delivery is at-least-once, so only the receiver can prevent duplicates. If clients may retry after the record has expired, also reject old requests with an age check.</source>
        <translation>최소 한 번 전달되므로 중복은 받는 쪽만 막을 수 있습니다. 기록이 만료된 뒤에도 재시도가 올 수 있다면 요청 시각을 검사해 오래된 요청도 거절하세요.</translation>
    </message>
    <message>
        <source>an email or another message</source>
        <translation>메일 등의 메시지 발송</translation>
    </message>
</context>
<context>
    <name>Verdict</name>
    <message>
        <source>not done</source>
        <translation>처리 안 됨</translation>
    </message>
    <message>
        <source>once</source>
        <translation>한 번</translation>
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
    <message>
        <source>once, no record</source>
        <translation>한 번, 기록 없음</translation>
    </message>
    <message>
        <source>repaired</source>
        <translation>사후 복구</translation>
    </message>
    <message>
        <source>no verdict</source>
        <translation>판정 불가</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>미완료</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>테스트하지 못함</translation>
    </message>
    <message>
        <source>once, no result</source>
        <translation>한 번, 결과 미수신</translation>
    </message>
    <message>
        <source>once, no fault</source>
        <translation>한 번, 장애 없음</translation>
    </message>
    <message>
        <source>once, but some gave up</source>
        <translation>한 번, 일부는 포기</translation>
    </message>
    <message>
        <source>at risk</source>
        <translation>위험</translation>
    </message>
    <message>
        <source>once, some kill points untested</source>
        <translation>한 번, 일부 종료 지점은 테스트 안 됨</translation>
    </message>
    <message>
        <source>reused ID accepted</source>
        <translation>재사용된 번호 수락</translation>
    </message>
    <message>
        <source>half done</source>
        <translation>일부만 처리</translation>
    </message>
    <message>
        <source>once, by luck</source>
        <translation>운 좋게 한 번</translation>
    </message>
</context>
<context>
    <name>Warnings</name>
    <message>
        <source>The program refuses very long keys. That is safe, but clients need to know the limit.</source>
        <translation>프로그램이 아주 긴 키를 거부합니다. 안전하지만 클라이언트가 길이 제한을 알아야 합니다.</translation>
    </message>
    <message>
        <source>The program refuses an empty scope or request ID. That is safe, because it changes nothing.</source>
        <translation>프로그램이 빈 scope나 빈 요청 번호를 거부합니다. 아무것도 바꾸지 않으므로 안전합니다.</translation>
    </message>
    <message>
        <source>The program refuses an empty payload. That is safe, because it changes nothing.</source>
        <translation>프로그램이 빈 요청 내용을 거부합니다. 아무것도 바꾸지 않으므로 안전합니다.</translation>
    </message>
    <message>
        <source>The program takes the value “-n” for an option and refuses the request. That is safe, but such a value is data here.</source>
        <translation>프로그램이 값 “-n”을 옵션으로 여겨 요청을 거부합니다. 안전하지만 여기서는 이런 값도 데이터입니다.</translation>
    </message>
    <message>
        <source>In a race, a real client gets “database is locked” and must retry. That is safe, but BEGIN IMMEDIATE before the lookup, on a connection with a timeout, would make it wait for its reply. SQLite ignores the timeout once a transaction has read.</source>
        <translation>경쟁이 일어나면 실제 클라이언트는 “database is locked” 오류를 받고 재시도해야 합니다. 안전하기는 하지만, 타임아웃을 지정한 연결에서 조회 전에 BEGIN IMMEDIATE를 실행하면 기다렸다가 응답을 받습니다. 트랜잭션이 읽기부터 시작했다면 SQLite는 쓰기 잠금을 기다리지 않습니다.</translation>
    </message>
    <message>
        <source>In a race, a real client gets “database is locked” and must retry. That is safe, but with a longer timeout on the connection it would wait for its reply.</source>
        <translation>경쟁이 일어나면 실제 클라이언트는 “database is locked” 오류를 받고 재시도해야 합니다. 안전하기는 하지만, 연결의 타임아웃을 늘리면 기다렸다가 응답을 받습니다.</translation>
    </message>
    <message>
        <source>A call to the service holds a read lock, which blocks writers. Finish reading first, for example with fetchall(), and make the call outside any transaction.</source>
        <translation>읽기 잠금을 잡은 채 서비스를 호출하므로 쓰기가 막힙니다. fetchall() 등으로 먼저 끝까지 읽고, 트랜잭션 밖에서 호출하세요.</translation>
    </message>
    <message>
        <source>The key joins the scope and the request ID with a separator. Such keys collide if an ID contains the separator, as “a:b” + “c” and “a” + “b:c” do. repr((scope, rid)) cannot.</source>
        <translation>scope와 요청 번호를 구분자로 이어 키를 만들고 있습니다. 값에 구분자가 들어 있으면 “a:b” + “c”와 “a” + “b:c”처럼 키가 겹칩니다. repr((scope, rid))는 겹치지 않습니다.</translation>
    </message>
    <message>
        <source>The key is made from the clock, so two requests at the same instant get the same key. Use a random UUID, or a unique ID.</source>
        <translation>시계로 키를 만들고 있어서 같은 순간의 두 요청이 같은 키를 받습니다. 무작위 UUID나 고유한 ID를 쓰세요.</translation>
    </message>
    <message>
        <source>One pass of the relay leaves queued emails unsent although the service works, so the queue grows whenever requests come faster. Repeat until no email is left.</source>
        <translation>서비스가 정상인데도 전달 프로세스가 한 차례에 밀린 메일을 다 보내지 않으므로, 요청이 그보다 빨리 들어오면 메일이 계속 쌓입니다. 남은 메일이 없을 때까지 반복하세요.</translation>
    </message>
    <message>
        <source>The waits get shorter again during an outage, so the load on the server returns. Once they reach their limit, keep them there.</source>
        <translation>서버가 중단된 동안 대기 시간이 다시 짧아져 부하가 되살아납니다. 상한에 이르면 그대로 유지하세요.</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>경고: %1</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>통과</translation>
    </message>
    <message>
        <source>passed, with 1 warning</source>
        <translation>통과, 경고 1개</translation>
    </message>
    <message>
        <source>passed, with %1 warnings</source>
        <translation>통과, 경고 %1개</translation>
    </message>
    <message>
        <source>The keys seem to have fewer than a trillion possible values, so a busy service will see two requests with the same key. Use a whole UUID or hash.</source>
        <translation>가능한 키가 1조 개보다 적어 보입니다. 요청이 많은 서비스에서는 두 요청의 키가 겹칩니다. UUID나 해시를 자르지 말고 쓰세요.</translation>
    </message>
    <message>
        <source>The waits are the same in every process, so clients that fail together also retry together. They need jitter, such as random.uniform(0, wait) without a fixed seed.</source>
        <translation>대기 시간이 모든 프로세스에서 같아서, 함께 실패한 클라이언트들이 함께 재시도합니다. 시드를 고정하지 않은 random.uniform(0, wait) 같은 지터가 필요합니다.</translation>
    </message>
    <message>
        <source>refuses long keys</source>
        <translation>긴 키 거부</translation>
    </message>
    <message>
        <source>refuses empty keys</source>
        <translation>빈 키 거부</translation>
    </message>
    <message>
        <source>refuses empty payloads</source>
        <translation>빈 payload 거부</translation>
    </message>
    <message>
        <source>takes a value for an option</source>
        <translation>값을 옵션으로 해석</translation>
    </message>
    <message>
        <source>constraint error in a race</source>
        <translation>경쟁 시 제약 조건 오류</translation>
    </message>
    <message>
        <source>lock error in a race</source>
        <translation>경쟁 시 잠금 오류</translation>
    </message>
    <message>
        <source>short lock timeout</source>
        <translation>짧은 잠금 타임아웃</translation>
    </message>
    <message>
        <source>call holds the write lock</source>
        <translation>쓰기 잠금을 잡은 채 호출</translation>
    </message>
    <message>
        <source>call holds a read lock</source>
        <translation>읽기 잠금을 잡은 채 호출</translation>
    </message>
    <message>
        <source>key joined with a separator</source>
        <translation>구분자로 이은 키</translation>
    </message>
    <message>
        <source>key made from the clock</source>
        <translation>시각으로 만든 키</translation>
    </message>
    <message>
        <source>short key</source>
        <translation>짧은 키</translation>
    </message>
    <message>
        <source>relay falls behind</source>
        <translation>전달 프로세스의 처리 지연</translation>
    </message>
    <message>
        <source>no jitter</source>
        <translation>지터 없음</translation>
    </message>
    <message>
        <source>waits shrink</source>
        <translation>다시 짧아지는 대기 시간</translation>
    </message>
    <message>
        <source>deadline on the wall clock</source>
        <translation>시스템 시계로 잰 기한</translation>
    </message>
    <message>
        <source>When the system clock is set back, the client retries after the server has forgotten its key, which can duplicate the job. Measure the deadline with time.monotonic().</source>
        <translation>시스템 시계가 과거로 되돌아가면 서버가 키를 잊은 뒤에도 클라이언트가 재시도하므로 작업이 중복될 수 있습니다. 기한은 time.monotonic()으로 재세요.</translation>
    </message>
    <message>
        <source>lock error while switching to WAL</source>
        <translation>WAL 전환 중 잠금 오류</translation>
    </message>
    <message>
        <source>When two requests both switch a new file to WAL, one can get “database is locked”, whatever its timeout. Retry that PRAGMA after the error, or switch once when the database is created.</source>
        <translation>두 요청이 새 파일을 동시에 WAL 모드로 바꾸면, 한쪽은 타임아웃과 상관없이 “database is locked” 오류를 받을 수 있습니다. 이 오류가 나면 그 PRAGMA를 재시도하거나, 데이터베이스를 만들 때 한 번만 바꾸세요.</translation>
    </message>
    <message>
        <source>In a race, a constraint stops the second INSERT, so a real client gets an error and must retry. That is safe, but BEGIN IMMEDIATE before the lookup would make it wait for its reply. An INSERT after that transaction must expect the row to exist.</source>
        <translation>경쟁이 일어나면 제약 조건이 두 번째 INSERT를 막으므로, 실제 클라이언트는 오류를 받고 재시도해야 합니다. 안전하기는 하지만, 조회 전에 BEGIN IMMEDIATE를 실행하면 기다렸다가 응답을 받습니다. 그 트랜잭션 뒤에 실행하는 INSERT는 행이 이미 있는 경우도 처리해야 합니다.</translation>
    </message>
    <message>
        <source>A call to the service holds the write lock, so a slow service delays every other request. Make the call outside any transaction.</source>
        <translation>쓰기 잠금을 잡은 채 서비스를 호출하므로, 서비스가 느리면 다른 모든 요청이 지연됩니다. 트랜잭션 밖에서 호출하세요.</translation>
    </message>
</context>
<context>
    <name>WebPage</name>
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
        <translation>일시 정지</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Killed: %1</source>
        <translation>%1 종료</translation>
    </message>
    <message>
        <source>one COMMIT</source>
        <translation>단일 COMMIT</translation>
    </message>
    <message>
        <source>relay</source>
        <translation>전달 프로세스</translation>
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
        <source>Dark</source>
        <translation>어둡게</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>밝게</translation>
    </message>
    <message>
        <source>✕ kill here</source>
        <translation>× 여기서 종료</translation>
    </message>
    <message>
        <source>Press ▶ to start.</source>
        <translation>▶를 눌러 시작하세요.</translation>
    </message>
    <message>
        <source>A recording of a real run</source>
        <translation>실제 실행의 기록</translation>
    </message>
    <message>
        <source>Real processes handled these requests on a real SQLite file. Everything shown here was recorded during that run.</source>
        <translation>실제 프로세스가 실제 SQLite 파일로 이 요청들을 처리했습니다. 여기에 표시되는 내용은 모두 그 실행에서 기록한 것입니다.</translation>
    </message>
    <message>
        <source>Try every kill point</source>
        <translation>모든 지점에서 종료</translation>
    </message>
    <message>
        <source>Position in the run</source>
        <translation>실행 위치</translation>
    </message>
    <message>
        <source>Step diagram. Select a marker between two steps to see the result of a kill at that point.</source>
        <translation>단계 그림. 두 단계 사이의 표시를 선택하면 그 지점에서 강제 종료했을 때의 결과를 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>not viewed yet</source>
        <translation>아직 보지 않음</translation>
    </message>
    <message>
        <source>autocommit</source>
        <translation>자동 커밋</translation>
    </message>
    <message>
        <source>This attempt uses: %1</source>
        <translation>이번 시도를 처리하는 설계: %1</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>건너뛰기</translation>
    </message>
    <message>
        <source>attempt</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>Embed this page</source>
        <translation>페이지 삽입</translation>
    </message>
    <message>
        <source>Drop this file onto the Retry Lab window to open the run.</source>
        <translation>이 파일을 Retry Lab 창에 끌어다 놓으면 이 실행을 다시 열 수 있습니다.</translation>
    </message>
    <message>
        <source>Simulated power cut: %1</source>
        <translation>전원 차단(시뮬레이션): %1</translation>
    </message>
    <message>
        <source>✕ power cut</source>
        <translation>✕ 전원 차단</translation>
    </message>
    <message>
        <source>The web page</source>
        <translation>웹 페이지</translation>
    </message>
    <message>
        <source>What will happen?</source>
        <translation>어떻게 끝날까요?</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>발송</translation>
    </message>
    <message>
        <source>For teachers</source>
        <translation>교사용</translation>
    </message>
    <message>
        <source>Show the answer</source>
        <translation>정답 보기</translation>
    </message>
    <message>
        <source>Scripts are blocked here. To step through the runs, download the file and open it in a browser.</source>
        <translation>여기서는 스크립트가 차단되어 있습니다. 실행을 한 단계씩 보려면 파일을 내려받아 브라우저에서 여세요.</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>step %1, “%2” (events: %3)</source>
        <translation>%1번 항목 “%2”(이벤트 %3개)</translation>
    </message>
    <message>
        <source>These runs exceed the %1 limit for a web page. The largest is %2. Remove or shorten it, or save the runs as a .retrylab file.</source>
        <translation>실행이 웹 페이지의 크기 한도(%1)를 넘습니다. 가장 큰 항목: %2. 이 항목을 빼거나 줄이세요. 대신 .retrylab 파일로 저장할 수도 있습니다.</translation>
    </message>
    <message>
        <source>A run that is not traffic exceeds its %1 limit for a web page: %2. Remove or shorten it, or save the runs as a .retrylab file.</source>
        <translation>트래픽이 아닌 실행 하나가 웹 페이지의 크기 한도(%1)를 넘습니다: %2. 이 항목을 빼거나 줄이세요. 대신 .retrylab 파일로 저장할 수도 있습니다.</translation>
    </message>
    <message>
        <source>Rows above: %1</source>
        <translation>위에 %1개</translation>
    </message>
    <message>
        <source>Rows below: %1</source>
        <translation>아래에 %1개</translation>
    </message>
    <message>
        <source>first difference</source>
        <translation>첫 차이</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>트레이스</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>단계</translation>
    </message>
    <message>
        <source>correct</source>
        <translation>정답</translation>
    </message>
    <message>
        <source>your prediction, which was wrong</source>
        <translation>틀린 예측</translation>
    </message>
    <message>
        <source>Harm in %1 of %2 runs.</source>
        <translation>실행 %2회 중 %1회에서 피해가 생겼습니다.</translation>
    </message>
    <message>
        <source>The server is covered until you vote.</source>
        <translation>투표할 때까지 서버는 가려져 있습니다.</translation>
    </message>
    <message>
        <source>Answer again</source>
        <translation>다시 풀기</translation>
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
        <translation>%1: 실행을 저장한 파일이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
    <message>
        <source>a folder, device or pipe has that name</source>
        <translation>같은 이름의 폴더, 장치 또는 파이프가 있습니다</translation>
    </message>
    <message>
        <source>%1 is a web page with saved runs and was not overwritten. Choose another name.</source>
        <translation>%1 파일은 실행을 저장한 웹 페이지여서 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
    <message>
        <source>the existing file is read-only</source>
        <translation>기존 파일이 읽기 전용입니다</translation>
    </message>
    <message>
        <source>it is a link to another file of this export</source>
        <translation>함께 내보내는 다른 파일을 가리키는 링크입니다</translation>
    </message>
</context>
<context>
    <name>Why</name>
    <message>
        <source>What happened</source>
        <translation>일어난 일</translation>
    </message>
</context>
<context>
    <name>Window</name>
    <message>
        <source>--size: invalid value “%1”; expected WIDTHxHEIGHT, for example 1366x768</source>
        <translation>--size: 잘못된 값 ‘%1’. 1366x768처럼 ‘너비x높이’ 형식이어야 합니다</translation>
    </message>
    <message>
        <source>cannot open the window: no display is available; see retrylab --help for terminal commands</source>
        <translation>디스플레이가 없어 창을 열 수 없습니다. 터미널 명령은 retrylab --help를 참고하세요</translation>
    </message>
    <message>
        <source>warning: --size has no effect without --picture</source>
        <translation>경고: --size 옵션은 --picture와 함께 써야 적용됩니다</translation>
    </message>
</context>
<context>
    <name>WriteError</name>
    <message>
        <source>the disk is full</source>
        <translation>디스크가 가득 찼습니다</translation>
    </message>
    <message>
        <source>the file is larger than the system allows</source>
        <translation>파일이 시스템에서 허용하는 크기를 넘습니다</translation>
    </message>
    <message>
        <source>the file or its folder is read-only</source>
        <translation>파일이나 폴더가 읽기 전용입니다</translation>
    </message>
    <message>
        <source>the folder %1 does not exist</source>
        <translation>%1 폴더가 없습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::AddStepButton</name>
    <message>
        <source>Add step</source>
        <translation>단계 추가</translation>
    </message>
    <message>
        <source>Insert a step after the selected one</source>
        <translation>선택한 단계 뒤에 단계를 넣습니다</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>트랜잭션</translation>
    </message>
    <message>
        <source>Check the request</source>
        <translation>요청 확인</translation>
    </message>
    <message>
        <source>Do the work</source>
        <translation>작업 수행</translation>
    </message>
    <message>
        <source>Record the request</source>
        <translation>완료 기록 남기기</translation>
    </message>
    <message>
        <source>Email and payment</source>
        <translation>메일과 결제</translation>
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
        <source>⚠ Only the first %L1 characters are saved. Shorten your answer.</source>
        <translation>⚠ 처음 %L1자까지만 저장됩니다. 답을 줄이세요.</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>깨뜨리기</translation>
    </message>
</context>
<context>
    <name>retrylab::AnswerRow</name>
    <message>
        <source>In the end: (%1, %2).</source>
        <translation>실행이 끝난 뒤에는 (%1, %2)입니다.</translation>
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
    <message>
        <source>Switch language</source>
        <translation>언어 전환</translation>
    </message>
    <message>
        <source>System</source>
        <translation>시스템 설정</translation>
    </message>
    <message>
        <source>Animations</source>
        <translation>애니메이션</translation>
    </message>
    <message>
        <source>Show messages and rows moving. Runs never wait for them.</source>
        <translation>메시지와 행이 움직이는 모습을 보여 줍니다. 실행은 애니메이션을 기다리지 않습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::BlankScreen</name>
    <message>
        <source>The screen is blank. Press any key to continue.</source>
        <translation>화면을 가렸습니다. 계속하려면 아무 키나 누르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::CaptionBar</name>
    <message>
        <source>Go to…</source>
        <translation>이동…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>이전</translation>
    </message>
    <message>
        <source>Go back to the previous key moment (Page Up)</source>
        <translation>이전 주요 시점으로 돌아갑니다(Page Up)</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Continue to the next key moment (Page Down)</source>
        <translation>다음 주요 시점까지 진행합니다(Page Down)</translation>
    </message>
    <message>
        <source>Show the verdict at every kill point, for a kill and for a power cut at each synchronous level</source>
        <translation>강제 종료와 synchronous 수준별 전원 차단의 판정을 모든 종료 지점에 대해 보여 줍니다</translation>
    </message>
    <message>
        <source>Skip the optional steps</source>
        <translation>생략 가능한 항목 건너뛰기</translation>
    </message>
    <message>
        <source>Jump to another step of the lecture</source>
        <translation>강의의 다른 항목으로 이동합니다</translation>
    </message>
    <message>
        <source>Outside the lecture</source>
        <translation>강의 밖의 실행</translation>
    </message>
    <message>
        <source>What if?</source>
        <translation>조건을 바꾸면?</translation>
    </message>
    <message>
        <source>Exit presentation</source>
        <translation>발표 끝내기</translation>
    </message>
    <message>
        <source>Compare the levels</source>
        <translation>수준 비교</translation>
    </message>
    <message>
        <source>Another outcome of the power cut</source>
        <translation>전원 차단의 다른 결과</translation>
    </message>
    <message>
        <source>Manually: %1</source>
        <translation>수동 조작: %1</translation>
    </message>
    <message>
        <source>Page Down runs it.</source>
        <translation>Page Down을 누르면 실행합니다.</translation>
    </message>
    <message>
        <source>Page Down returns to the lecture.</source>
        <translation>Page Down을 누르면 강의로 돌아갑니다.</translation>
    </message>
    <message>
        <source>Page Down goes on to its result.</source>
        <translation>Page Down을 누르면 결과까지 진행합니다.</translation>
    </message>
    <message>
        <source>Without the slide’s message faults</source>
        <translation>슬라이드의 메시지 장애 없음</translation>
    </message>
</context>
<context>
    <name>retrylab::CheckListView</name>
    <message>
        <source>Checks</source>
        <translation>검사 항목</translation>
    </message>
    <message>
        <source>Details of the selected check</source>
        <translation>선택한 검사의 상세 내용</translation>
    </message>
    <message>
        <source>Select a check to see its details.</source>
        <translation>검사를 선택하면 상세 내용이 표시됩니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassAnswerList</name>
    <message>
        <source>Answers</source>
        <translation>답</translation>
    </message>
    <message>
        <source>correct</source>
        <translation>정답</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassProgramsView</name>
    <message>
        <source>Run the students’ programs?</source>
        <translation>학생들의 프로그램을 실행할까요?</translation>
    </message>
    <message>
        <source>Run and grade</source>
        <translation>실행하고 채점</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Choose a folder for the feedback pages</source>
        <translation>피드백 페이지를 저장할 폴더 선택</translation>
    </message>
    <message>
        <source>Not graded yet.</source>
        <translation>아직 채점하지 않았습니다.</translation>
    </message>
    <message>
        <source>Export CSV…</source>
        <translation>CSV 내보내기…</translation>
    </message>
    <message>
        <source>Save feedback pages…</source>
        <translation>피드백 페이지 저장…</translation>
    </message>
    <message>
        <source>Grading progress</source>
        <translation>채점 진행률</translation>
    </message>
    <message>
        <source>These grades are for the previous settings. Grade again to apply the new ones.</source>
        <translation>이전 설정으로 채점한 결과입니다. 새 설정을 적용하려면 다시 채점하세요.</translation>
    </message>
    <message>
        <source>Fill in gradebook…</source>
        <translation>성적부 채우기…</translation>
    </message>
    <message>
        <source>Write the scores into a copy of Moodle’s grading worksheet or Canvas’s gradebook export</source>
        <translation>Moodle의 채점 워크시트나 Canvas에서 내보낸 성적부의 사본에 점수를 넣습니다</translation>
    </message>
    <message>
        <source>The saved feedback pages may be out of date. Save them again.</source>
        <translation>저장한 피드백 페이지가 최신이 아닐 수 있습니다. 다시 저장하세요.</translation>
    </message>
    <message>
        <source>Saved automatically for when you reopen this class. Export again after any change.</source>
        <translation>자동 저장되어 학급을 다시 열면 이어집니다. 내용을 바꾸면 다시 내보내세요.</translation>
    </message>
    <message>
        <source>Submissions with conflicting reviews: %1</source>
        <translation>검토 내용이 충돌하는 제출물: %1</translation>
    </message>
    <message>
        <source>Grades may have changed since you filled in the gradebook.</source>
        <translation>성적부를 채운 뒤에 채점 결과가 바뀌었을 수 있습니다.</translation>
    </message>
    <message>
        <source>The grades could not be saved. Keep this window open while saving is retried. %1</source>
        <translation>채점 결과를 저장하지 못했습니다. 계속 다시 시도하므로 이 창을 열어 두세요. %1</translation>
    </message>
    <message>
        <source>Results from an earlier version of the checker: %1. Their scores stay until you test again.</source>
        <translation>이전 버전의 검사기로 채점한 결과가 %1건 있습니다. 다시 테스트할 때까지 점수는 그대로 유지됩니다.</translation>
    </message>
    <message>
        <source>Test everyone again…</source>
        <translation>모두 다시 테스트…</translation>
    </message>
    <message>
        <source>Test results that will be replaced: %1. Their scores may change, but the scores and comments that you entered are kept.</source>
        <translation>테스트 결과 %1건이 새 결과로 바뀌므로 점수가 달라질 수 있습니다. 직접 입력한 점수와 의견은 유지됩니다.</translation>
    </message>
    <message>
        <source>Unless you trust them, grade in a virtual machine.</source>
        <translation>믿을 수 없는 프로그램은 가상 머신에서 채점하세요.</translation>
    </message>
    <message>
        <source>Choose another folder.</source>
        <translation>다른 폴더를 고르세요.</translation>
    </message>
    <message>
        <source>Continue grading</source>
        <translation>이어서 채점</translation>
    </message>
    <message>
        <source>Grade programs</source>
        <translation>프로그램 채점</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassQuestionList</name>
    <message>
        <source>Questions</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>%1 of %2 correct</source>
        <translation>%2명 중 %1명 정답</translation>
    </message>
    <message>
        <source>Most common mistake: %1 (chosen by %2)</source>
        <translation>가장 흔한 오답: %1 (%2명)</translation>
    </message>
</context>
<context>
    <name>retrylab::ClassWindow</name>
    <message>
        <source>Hide names</source>
        <translation>이름 숨기기</translation>
    </message>
    <message>
        <source>Tables…</source>
        <translation>표…</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>문제</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>학생</translation>
    </message>
    <message>
        <source>Skipped files: %1</source>
        <translation>건너뛴 파일: %1개</translation>
    </message>
    <message>
        <source>Written answers</source>
        <translation>서술형 답</translation>
    </message>
    <message>
        <source>All answers</source>
        <translation>모든 답</translation>
    </message>
    <message>
        <source>Files to review</source>
        <translation>검토할 파일</translation>
    </message>
    <message>
        <source>No one gave the correct answer: %1</source>
        <translation>맞힌 사람이 없습니다. 정답: %1</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>읽는 중…</translation>
    </message>
    <message>
        <source>No hand-ins found in this folder.</source>
        <translation>이 폴더에는 제출물이 없습니다.</translation>
    </message>
    <message>
        <source>Learners: %1 · first answers and best task solutions</source>
        <translation>학생 %1명 · 문제는 첫 답, 과제는 가장 좋은 풀이</translation>
    </message>
    <message>
        <source>Class results: %1</source>
        <translation>학급 결과: %1</translation>
    </message>
    <message>
        <source>Replace names with numbers when showing results to the class (%1)</source>
        <translation>학생들에게 보여 줄 때 이름 대신 번호를 씁니다(%1)</translation>
    </message>
    <message>
        <source>Copy or save these results as CSV, JSON, Markdown or LaTeX</source>
        <translation>이 결과를 CSV, JSON, Markdown, LaTeX로 복사하거나 저장합니다</translation>
    </message>
    <message>
        <source>Files to review (%1)</source>
        <translation>검토할 파일(%1)</translation>
    </message>
    <message>
        <source>The hand-ins contain no graded answers.</source>
        <translation>제출물에 채점된 답이 없습니다.</translation>
    </message>
    <message>
        <source>Programs</source>
        <translation>프로그램</translation>
    </message>
    <message>
        <source>Submissions: %1</source>
        <translation>제출물 %1개</translation>
    </message>
    <message>
        <source>Submissions: %1 · with answers to lessons: %2</source>
        <translation>제출물 %1개 · 수업 답안이 있는 제출물 %2개</translation>
    </message>
    <message>
        <source>Choose the encoding of the file names to see the results.</source>
        <translation>결과를 보려면 파일 이름의 인코딩을 고르세요.</translation>
    </message>
    <message>
        <source>File name encoding…</source>
        <translation>파일 이름 인코딩…</translation>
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
        <translation>문제</translation>
    </message>
    <message>
        <source>Written answers</source>
        <translation>서술형 답</translation>
    </message>
</context>
<context>
    <name>retrylab::CodeEditor</name>
    <message>
        <source>Line %1: %2</source>
        <translation>%1번 줄: %2</translation>
    </message>
    <message>
        <source>F9 sets a kill point on the current line.</source>
        <translation>F9를 누르면 현재 줄에 종료 지점을 설정합니다.</translation>
    </message>
    <message>
        <source>To leave the editor, press Esc and then Tab.</source>
        <translation>편집기에서 나가려면 Esc를 누른 뒤 Tab을 누르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::CodePanel</name>
    <message>
        <source>The design in %1.</source>
        <translation>%1 코드로 본 설계.</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Executing line %1: %2</source>
        <translation>%1번 줄 실행 중: %2</translation>
    </message>
    <message>
        <source>The server was killed at line %1: %2</source>
        <translation>서버가 %1번 줄에서 강제 종료됨: %2</translation>
    </message>
    <message>
        <source>Save as a standalone program</source>
        <translation>독립 실행 프로그램으로 저장</translation>
    </message>
    <message>
        <source>Programming language</source>
        <translation>코드 언어</translation>
    </message>
    <message>
        <source>The language used to show and save the design</source>
        <translation>설계를 보여 주고 저장할 프로그래밍 언어</translation>
    </message>
    <message>
        <source>Save a standalone program that starts a server, kills it at the selected kill point and retries</source>
        <translation>서버를 시작해 선택한 종료 지점에서 강제 종료하고 재시도하는 독립 실행 프로그램을 저장합니다</translation>
    </message>
    <message>
        <source>The design as server code. Highlighted lines are executing; a cross marks where a server was killed.</source>
        <translation>설계를 서버 코드로 보여 줍니다. 강조된 줄은 실행 중인 위치이고, × 표시는 서버가 강제 종료된 위치입니다.</translation>
    </message>
    <message>
        <source>Design: %1</source>
        <translation>설계: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::CodingPage</name>
    <message>
        <source>Testing…</source>
        <translation>테스트 중…</translation>
    </message>
    <message>
        <source>Check %1 of %2: %3</source>
        <translation>검사 %1/%2: %3</translation>
    </message>
    <message>
        <source>The test could not run.</source>
        <translation>테스트를 실행하지 못했습니다.</translation>
    </message>
    <message>
        <source>Install Python to test your code.</source>
        <translation>코드를 테스트하려면 Python을 설치하세요.</translation>
    </message>
    <message>
        <source>Until then, you can edit your code and go on with the course.</source>
        <translation>설치하기 전에도 코드를 편집하고 학습을 이어 갈 수 있습니다.</translation>
    </message>
    <message>
        <source>The code has changed. Press F5 to test it.</source>
        <translation>코드가 바뀌었습니다. F5를 눌러 테스트하세요.</translation>
    </message>
    <message>
        <source>The previous version passed.</source>
        <translation>고치기 전의 코드는 통과했습니다.</translation>
    </message>
    <message>
        <source>Previous version: %1 %2</source>
        <translation>이전 버전: %1 %2</translation>
    </message>
    <message>
        <source>Edit the code, then press F5 or Ctrl+R to test it.</source>
        <translation>코드를 고친 뒤 F5나 Ctrl+R을 눌러 테스트하세요.</translation>
    </message>
    <message>
        <source>Test my program</source>
        <translation>직접 만든 프로그램 테스트</translation>
    </message>
    <message>
        <source>The program runs with your permissions, so test only programs you trust.</source>
        <translation>프로그램은 사용자의 권한으로 실행되므로, 믿을 수 있는 프로그램만 테스트하세요.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Look again</source>
        <translation>다시 찾기</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>힌트</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Skip for now</source>
        <translation>일단 건너뛰기</translation>
    </message>
    <message>
        <source>Course</source>
        <translation>학습 과정</translation>
    </message>
    <message>
        <source>Python unavailable</source>
        <translation>Python 사용 불가</translation>
    </message>
    <message>
        <source>Python could not be started.</source>
        <translation>Python을 시작하지 못했습니다.</translation>
    </message>
    <message>
        <source>The test was cancelled.</source>
        <translation>테스트가 취소되었습니다.</translation>
    </message>
    <message>
        <source>Press F5 to start it again.</source>
        <translation>다시 테스트하려면 F5를 누르세요.</translation>
    </message>
    <message>
        <source>This version has already passed the stage.</source>
        <translation>이 버전은 이미 이 단계를 통과했습니다.</translation>
    </message>
    <message>
        <source>Press F5 to test it again.</source>
        <translation>다시 테스트하려면 F5를 누르세요.</translation>
    </message>
    <message>
        <source>This version failed an earlier test.</source>
        <translation>이 버전은 이전 테스트에서 실패했습니다.</translation>
    </message>
    <message>
        <source>Press F5 to see the failure again.</source>
        <translation>실패를 다시 보려면 F5를 누르세요.</translation>
    </message>
    <message>
        <source>Press F5 to see its warnings.</source>
        <translation>경고를 보려면 F5를 누르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::CodingPanel</name>
    <message>
        <source>This test does not count towards your progress, because the code is longer than %1 characters.</source>
        <translation>코드가 %1자를 넘어 이번 테스트는 진도에 반영되지 않습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::CommandBar</name>
    <message>
        <source>Choose a program</source>
        <translation>프로그램 선택</translation>
    </message>
    <message>
        <source>New program</source>
        <translation>새 프로그램</translation>
    </message>
    <message>
        <source>%1 is not safe to retry yet. Test it, then fix the first check that fails.</source>
        <translation>%1 프로그램은 아직 재시도에 안전하지 않습니다. 테스트한 뒤 처음 실패한 검사부터 고치세요.</translation>
    </message>
    <message>
        <source>%1 is a correct implementation. Edit it, then test it.</source>
        <translation>%1: 올바르게 동작하는 예제입니다. 수정한 뒤 테스트해 보세요.</translation>
    </message>
    <message>
        <source>Compile it first: %1</source>
        <translation>먼저 컴파일하세요: %1</translation>
    </message>
    <message>
        <source>for example: %1</source>
        <translation>예: %1</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>명령</translation>
    </message>
    <message>
        <source>The command that starts your program, without FILE and the arguments after it</source>
        <translation>프로그램을 시작하는 명령. FILE과 그 뒤의 인수는 제외합니다</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>선택…</translation>
    </message>
    <message>
        <source>Choose an executable or a source file</source>
        <translation>실행 파일이나 소스 파일을 선택합니다</translation>
    </message>
    <message>
        <source>Create a program to use as a starting point</source>
        <translation>출발점으로 쓸 프로그램을 만듭니다</translation>
    </message>
    <message>
        <source>Starter for homework, without deduplication…</source>
        <translation>과제용 시작 코드(중복 제거 없음)…</translation>
    </message>
    <message>
        <source>Correct example…</source>
        <translation>올바른 예제…</translation>
    </message>
    <message>
        <source>Test power cuts</source>
        <translation>전원 차단 테스트</translation>
    </message>
    <message>
        <source>Simulate power cuts: data written without an fsync may be missing after the restart</source>
        <translation>전원 차단을 시뮬레이션합니다. fsync 없이 쓴 데이터는 재시작 후 유실될 수 있습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::CommitColumn</name>
    <message>
        <source>Cut the power during a commit</source>
        <translation>커밋 도중에 전원 끊기</translation>
    </message>
    <message>
        <source>Starting or restarting a WAL also syncs its header.</source>
        <translation>WAL을 새로 시작하거나 다시 시작할 때는 헤더도 fsync합니다.</translation>
    </message>
    <message>
        <source>Group the operations into steps</source>
        <translation>파일 연산을 단계로 묶기</translation>
    </message>
    <message>
        <source>Show each file operation</source>
        <translation>파일 연산을 하나씩 보기</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>일시 정지</translation>
    </message>
    <message>
        <source>Play the commit</source>
        <translation>커밋 재생</translation>
    </message>
    <message>
        <source>With single operations, the power can also be cut inside a step</source>
        <translation>파일 연산을 하나씩 보면 단계 도중에도 전원을 끊을 수 있습니다</translation>
    </message>
    <message>
        <source>In WAL mode, EXTRA is the same as FULL.</source>
        <translation>WAL 모드에서 EXTRA는 FULL과 같습니다.</translation>
    </message>
    <message>
        <source>Show the steps one by one, and then cut the power. Page Down shows one step.</source>
        <translation>단계를 하나씩 보여 준 뒤 전원을 차단합니다. Page Down을 누르면 한 단계씩 진행합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::CommitStepList</name>
    <message>
        <source>Power cut %1.</source>
        <translation>%1 전원 차단.</translation>
    </message>
    <message>
        <source>Worst outcome: %1.</source>
        <translation>최악의 결과: %1.</translation>
    </message>
    <message>
        <source>%1 omits this fsync.</source>
        <translation>%1 수준은 이 fsync를 생략합니다.</translation>
    </message>
    <message>
        <source>Omitted next: %1 (%2).</source>
        <translation>바로 뒤에 생략된 단계: %1(%2).</translation>
    </message>
    <message>
        <source>Steps of the commit</source>
        <translation>커밋의 단계</translation>
    </message>
    <message>
        <source>Click between two steps, or use the arrow keys, to choose where the power is cut.</source>
        <translation>단계 사이를 클릭하거나 화살표 키로 전원을 끊을 시점을 고르세요.</translation>
    </message>
    <message>
        <source>safe</source>
        <extracomment>It stands between fsyncs, and must not read as their count.</extracomment>
        <translation>안전</translation>
    </message>
</context>
<context>
    <name>retrylab::CopyController</name>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
    <message>
        <source>Copy the selected text or table, or else a picture of this page’s diagrams and tables</source>
        <translation>선택한 텍스트나 표를 복사합니다. 선택한 것이 없으면 이 화면의 다이어그램과 표를 그림으로 복사합니다</translation>
    </message>
    <message>
        <source>Copy as picture</source>
        <translation>그림으로 복사</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>텍스트로 복사</translation>
    </message>
    <message>
        <source>There is no diagram or table to copy.</source>
        <translation>복사할 다이어그램이나 표가 없습니다.</translation>
    </message>
    <message>
        <source>Picture copied.</source>
        <translation>그림을 복사했습니다.</translation>
    </message>
    <message>
        <source>Table copied.</source>
        <translation>표를 복사했습니다.</translation>
    </message>
    <message>
        <source>Copy the whole page</source>
        <translation>화면 전체 복사</translation>
    </message>
    <message>
        <source>Copy figure</source>
        <translation>그림 복사</translation>
    </message>
    <message>
        <source>Copy a picture of this page’s diagrams and tables</source>
        <translation>이 페이지의 다이어그램과 테이블을 그림으로 복사합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::CourseList</name>
    <message>
        <source>Recap of terms</source>
        <translation>용어 정리</translation>
    </message>
    <message>
        <source>Break it: %1</source>
        <translation>깨뜨리기: %1</translation>
    </message>
    <message>
        <source>Repair it: %1</source>
        <translation>고치기: %1</translation>
    </message>
    <message>
        <source>Exercise: %1</source>
        <translation>연습 문제: %1</translation>
    </message>
    <message>
        <source>Finished: %1 of %2</source>
        <translation>%2개 중 %1개 완료</translation>
    </message>
    <message>
        <source>correct after viewing the solution</source>
        <translation>풀이를 본 뒤에 맞힌 문제</translation>
    </message>
    <message>
        <source>correct first time</source>
        <translation>첫 답으로 맞힌 문제</translation>
    </message>
    <message>
        <source>Break it (%1): %2</source>
        <translation>깨뜨리기(%1): %2</translation>
    </message>
    <message>
        <source>Repair it (%1): %2</source>
        <translation>고치기(%1): %2</translation>
    </message>
    <message>
        <source>Summary and hand-in</source>
        <translation>정리와 제출</translation>
    </message>
    <message>
        <source>Optional practice</source>
        <translation>선택 연습</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1분</translation>
    </message>
    <message>
        <source>estimated time</source>
        <translation>예상 소요 시간</translation>
    </message>
    <message>
        <source>First sitting · %1 min</source>
        <translation>1회차 · %1분</translation>
    </message>
    <message>
        <source>Second sitting · %1 min</source>
        <translation>2회차 · %1분</translation>
    </message>
    <message>
        <source>Recap and break</source>
        <translation>복습과 휴식</translation>
    </message>
    <message>
        <source>You have finished the lessons that this one replaces</source>
        <translation>이 수업으로 합쳐진 이전 수업을 모두 마쳤습니다</translation>
    </message>
    <message>
        <source>More code reviews</source>
        <translation>코드 리뷰 더 풀기</translation>
    </message>
</context>
<context>
    <name>retrylab::CutOutcomeList</name>
    <message>
        <source>Click to run this outcome.</source>
        <translation>클릭하면 이 결과로 실행합니다.</translation>
    </message>
    <message>
        <source>%1 (shown)</source>
        <translation>%1 (표시 중)</translation>
    </message>
    <message>
        <source>%1, jobs at restart: %L2</source>
        <translation>%1, 재시작 시 작업 %L2건</translation>
    </message>
    <message>
        <source>%1, at restart: jobs %L2, records %L3</source>
        <translation>%1, 재시작 시 작업 %L2건·기록 %L3건</translation>
    </message>
    <message>
        <source>Possible outcomes of the power cut</source>
        <translation>전원 차단의 가능한 결과</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignButton</name>
    <message>
        <source>Which design should I use?</source>
        <translation>어떤 설계를 써야 할까요?</translation>
    </message>
    <message>
        <source>The steps that the server follows to handle a request</source>
        <translation>서버가 요청을 처리하는 단계입니다</translation>
    </message>
    <message>
        <source>Server design: %1</source>
        <translation>서버 설계: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignColumn</name>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>The name of your design. Editing a built-in design creates a copy and leaves the original unchanged.</source>
        <translation>설계의 이름입니다. 내장 설계를 편집하면 사본이 만들어지고 원본은 그대로 남습니다.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>단계</translation>
    </message>
    <message>
        <source>a box is one commit</source>
        <translation>파란 상자 = 커밋 1회</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>되돌리기</translation>
    </message>
    <message>
        <source>Undo the last change to a design</source>
        <translation>설계를 마지막으로 바꾼 것을 되돌립니다</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>다시 하기</translation>
    </message>
    <message>
        <source>Redo the change that was undone</source>
        <translation>되돌린 변경을 다시 적용합니다</translation>
    </message>
    <message>
        <source>Use in the Lab</source>
        <translation>실험실에서 사용</translation>
    </message>
    <message>
        <source>Set up the selected design with the settings of this table</source>
        <translation>선택한 설계를 이 표의 설정과 함께 적용합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignFileBar</name>
    <message>
        <source>Designs (*.json)</source>
        <translation>설계 (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>Open design</source>
        <translation>설계 열기</translation>
    </message>
    <message>
        <source>Save design</source>
        <translation>설계 저장</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>열기…</translation>
    </message>
    <message>
        <source>Load a design from a file</source>
        <translation>파일에서 설계를 가져옵니다</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>저장…</translation>
    </message>
    <message>
        <source>Delete design</source>
        <translation>설계 삭제</translation>
    </message>
    <message>
        <source>Delete this design with all its steps. Undo restores it.</source>
        <translation>이 설계를 모든 단계와 함께 삭제합니다. 삭제는 되돌릴 수 있습니다.</translation>
    </message>
    <message>
        <source>Your designs are kept automatically. This writes a file to share, or to test with retrylab attack.</source>
        <translation>내 설계는 자동으로 보관됩니다. 공유하거나 retrylab attack으로 테스트할 파일을 저장합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::DesignOptions</name>
    <message>
        <source>primary key on requests</source>
        <translation>requests에 기본 키</translation>
    </message>
    <message>
        <source>PRIMARY KEY(scope, rid): SQLite rejects a second record with the same key</source>
        <translation>PRIMARY KEY(scope, rid): 키가 같은 두 번째 완료 기록을 SQLite가 거절합니다(고유 제약)</translation>
    </message>
    <message>
        <source>payloads as JSON</source>
        <translation>내용을 JSON으로 비교</translation>
    </message>
    <message>
        <source>Compare payloads as JSON, ignoring field order. When off, payloads must match exactly.</source>
        <translation>요청 내용을 필드 순서와 관계없이 JSON으로 비교합니다. 끄면 문자열이 정확히 일치해야 합니다.</translation>
    </message>
    <message>
        <source>payloads not compared</source>
        <translation>내용 비교 안 함</translation>
    </message>
    <message>
        <source>Return the stored result for a known request ID, whatever the payload. When off, a different payload is rejected.</source>
        <translation>이미 처리한 요청 번호에는 내용과 관계없이 저장된 결과를 반환합니다. 끄면 내용이 다른 요청은 거절합니다.</translation>
    </message>
    <message>
        <source>relay marks first</source>
        <translation>발송 전에 완료 표시</translation>
    </message>
    <message>
        <source>The relay marks a message as sent before sending it, rather than after</source>
        <translation>전달 프로세스가 메시지를 보낸 뒤가 아니라 보내기 전에 발송 완료로 표시합니다</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>임대 기간</translation>
    </message>
    <message>
        <source>How long a reserved key blocks other attempts, on the lab clock; 0 means the lease never expires</source>
        <translation>예약한 키가 다른 시도를 막는 시간(실험 시계 기준). 0이면 임대가 만료되지 않습니다</translation>
    </message>
    <message>
        <source>Reject after</source>
        <translation>거절 시점</translation>
    </message>
    <message>
        <source>Reject a request once this much time has passed since its first attempt, on the lab clock</source>
        <translation>첫 시도에서 이 시간이 지난 요청은 거절합니다(실험 시계 기준)</translation>
    </message>
    <message>
        <source>Fewer options</source>
        <translation>옵션 접기</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>옵션 더 보기</translation>
    </message>
    <message>
        <source>How the design compares the payload of a retry</source>
        <translation>재시도의 내용을 비교하는 방법</translation>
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
    <name>retrylab::DesignTable</name>
    <message>
        <source>Which design survives which fault?</source>
        <translation>어떤 설계가 어떤 장애를 견딜까요?</translation>
    </message>
    <message>
        <source>Recommended: %1</source>
        <translation>추천 설계: %1</translation>
    </message>
    <message>
        <source>Every design also needs a synchronous level that survives a power cut.</source>
        <translation>어느 설계든 전원 차단을 견디는 synchronous 수준도 필요합니다.</translation>
    </message>
    <message>
        <source>What each design survives</source>
        <translation>설계별로 견디는 장애</translation>
    </message>
    <message>
        <source>Guarantees</source>
        <translation>보장</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>표시</translation>
    </message>
    <message>
        <source>Choose the rows, or get a recommendation for your case</source>
        <translation>표시할 설계를 고르거나 상황에 맞는 설계를 추천받습니다</translation>
    </message>
    <message>
        <source>all designs</source>
        <translation>모든 설계</translation>
    </message>
    <message>
        <source>which to use for %1</source>
        <translation>설계 추천: %1</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: how thoroughly SQLite waits for a commit to reach the disk</source>
        <translation>PRAGMA synchronous: 커밋이 디스크에 기록될 때까지 SQLite가 얼마나 철저히 기다릴지 정합니다</translation>
    </message>
    <message>
        <source>PRAGMA journal_mode: how SQLite makes a commit atomic</source>
        <translation>PRAGMA journal_mode: SQLite가 커밋의 원자성을 보장하는 방식입니다</translation>
    </message>
    <message>
        <source>Select a design to see its steps, and change them to make your own. Click a failure to play it.</source>
        <translation>설계를 선택하면 단계가 보이고, 단계를 바꾸면 내 설계가 됩니다. 실패를 클릭하면 재생합니다.</translation>
    </message>
    <message>
        <source>the main designs</source>
        <translation>주요 설계</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>탐색 중…</translation>
    </message>
</context>
<context>
    <name>retrylab::DiagramView</name>
    <message>
        <source>Clients, workers and database file</source>
        <translation>클라이언트, worker, 데이터베이스 파일</translation>
    </message>
    <message>
        <source>Click a worker, a message or a client to act on it. F7 lists every action.</source>
        <translation>worker, 메시지, 클라이언트를 클릭해 조작할 수 있습니다. F7을 누르면 모든 조작이 나옵니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::DurabilityController</name>
    <message>
        <source>Compare the levels</source>
        <translation>수준 비교</translation>
    </message>
</context>
<context>
    <name>retrylab::DurabilityView</name>
    <message>
        <source>Recording a commit…</source>
        <translation>커밋을 기록하는 중…</translation>
    </message>
    <message>
        <source>Power-cut outcomes</source>
        <translation>전원 차단 결과</translation>
    </message>
    <message>
        <source>Run this cut in the Lab</source>
        <translation>이 전원 차단을 실험실에서 실행</translation>
    </message>
    <message>
        <source>Run the nearest power cut that the Lab can make, with the trace and the tables</source>
        <translation>실험실에서 가능한 가장 가까운 시점의 전원 차단을 실행해 트레이스와 테이블을 봅니다</translation>
    </message>
    <message>
        <source>Add to lecture</source>
        <translation>강의에 추가</translation>
    </message>
    <message>
        <source>Add this picture to the open lecture, or start a new lecture with it</source>
        <translation>이 그림을 열려 있는 강의에 추가하거나, 이 그림으로 새 강의를 시작합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::ExperimentPanel</name>
    <message>
        <source>scope</source>
        <translation>호출자(scope)</translation>
    </message>
    <message>
        <source>rid</source>
        <translation>요청 번호(rid)</translation>
    </message>
    <message>
        <source>payload</source>
        <translation>요청 내용(payload)</translation>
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
        <source>Lock wait</source>
        <translation>잠금 대기</translation>
    </message>
    <message>
        <source>Empty the tables first</source>
        <translation>먼저 테이블 비움</translation>
    </message>
    <message>
        <source>the same design</source>
        <translation>같은 설계</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>요청 수</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>지터</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source>Keep records</source>
        <translation>완료 기록 보관</translation>
    </message>
    <message>
        <source>Retry after</source>
        <translation>재시도까지의 시간</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>외부 서비스</translation>
    </message>
    <message>
        <source>is down</source>
        <translation>중단됨</translation>
    </message>
    <message>
        <source>Relays</source>
        <translation>전달 프로세스</translation>
    </message>
    <message>
        <source>JSON fields reordered</source>
        <translation>JSON 필드 순서 변경</translation>
    </message>
    <message>
        <source>“%1” is not a valid duration. Examples: 90s, 15m, 1h, 7d (maximum 100 years).</source>
        <translation>‘%1’: 올바른 기간이 아닙니다. 예: 90s, 15m, 1h, 7d(최대 100년).</translation>
    </message>
    <message>
        <source>Retry with</source>
        <translation>재시도 설계</translation>
    </message>
    <message>
        <source>The design that handles the retry; it can differ from that of the first attempt</source>
        <translation>재시도를 처리하는 설계. 첫 시도의 설계와 달라도 됩니다</translation>
    </message>
    <message>
        <source>Identifies the caller. The scope and request ID together form the key.</source>
        <translation>호출자를 식별합니다. scope와 요청 번호의 조합이 키가 됩니다.</translation>
    </message>
    <message>
        <source>The request ID (idempotency key), reused on every retry</source>
        <translation>요청 번호(멱등성 키). 재시도할 때도 같은 번호를 씁니다</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>시도 횟수</translation>
    </message>
    <message>
        <source>Maximum number of times a client sends a request, including the first attempt</source>
        <translation>요청당 최대 시도 횟수(첫 시도 포함)</translation>
    </message>
    <message>
        <source>Number of requests each client sends in sequence</source>
        <translation>클라이언트마다 차례로 보내는 요청의 수</translation>
    </message>
    <message>
        <source>Initial delay</source>
        <translation>첫 시도 지연</translation>
    </message>
    <message>
        <source>Network delay of each client’s very first attempt, on the lab clock. If it exceeds the timeout, the attempt arrives after a retry has been sent.</source>
        <translation>각 클라이언트의 첫 시도에 적용할 네트워크 지연(실험 시계 기준). 타임아웃보다 길면 재시도를 보낸 뒤에 도착합니다.</translation>
    </message>
    <message>
        <source>Retention period for completion records, on the lab clock, such as 90s, 15m, 1h or 7d. Leave empty to keep them indefinitely.</source>
        <translation>완료 기록의 보관 기간(실험 시계 기준). 예: 90s, 15m, 1h, 7d. 비워 두면 무기한 보관합니다.</translation>
    </message>
    <message>
        <source>Time between the first and second attempts, on the lab clock, such as 3h. Leave empty to use the backoff.</source>
        <translation>첫 시도와 두 번째 시도의 간격(실험 시계 기준). 예: 3h. 비워 두면 백오프를 적용합니다.</translation>
    </message>
    <message>
        <source>forever</source>
        <translation>무기한</translation>
    </message>
    <message>
        <source>use backoff</source>
        <translation>백오프 적용</translation>
    </message>
    <message>
        <source>How the external service behaves on its first call</source>
        <translation>첫 호출에서 외부 서비스의 동작</translation>
    </message>
    <message>
        <source>replies</source>
        <translation>응답함</translation>
    </message>
    <message>
        <source>crashes before effect</source>
        <translation>처리 전 종료</translation>
    </message>
    <message>
        <source>crashes before reply</source>
        <translation>응답 전 종료</translation>
    </message>
    <message>
        <source>Number of relays draining the outbox concurrently, as when two server instances each run one</source>
        <translation>아웃박스를 동시에 처리하는 전달 프로세스 수. 서버 인스턴스 두 개가 하나씩 실행하는 경우가 그 예입니다</translation>
    </message>
    <message>
        <source>Retry as</source>
        <translation>재시도 방식</translation>
    </message>
    <message>
        <source>How the client changes the request when it retries</source>
        <translation>클라이언트가 재시도할 때 요청을 어떻게 바꾸는지</translation>
    </message>
    <message>
        <source>same request</source>
        <translation>동일</translation>
    </message>
    <message>
        <source>new request ID</source>
        <translation>새 번호</translation>
    </message>
    <message>
        <source>upper-case ID</source>
        <translation>대문자 번호</translation>
    </message>
    <message>
        <source>Shortens each backoff by a random amount, up to this percentage, so that clients do not all retry at once</source>
        <translation>백오프를 최대 이 비율까지 무작위로 줄여, 재시도가 한꺼번에 몰리지 않게 합니다</translation>
    </message>
    <message>
        <source>Backoff</source>
        <translation>백오프</translation>
    </message>
    <message>
        <source>Delay before the next attempt; doubles each time (exponential backoff)</source>
        <translation>다음 시도까지 기다리는 시간. 매번 두 배가 됩니다(지수 백오프)</translation>
    </message>
    <message>
        <source>How long a worker waits for a lock before returning BUSY</source>
        <translation>worker가 BUSY를 반환하기 전에 잠금을 기다리는 시간</translation>
    </message>
    <message>
        <source>Start each run with empty tables. When off, existing rows are kept.</source>
        <translation>실행할 때마다 빈 테이블에서 시작합니다. 끄면 기존 행이 유지됩니다.</translation>
    </message>
    <message>
        <source>How retries differ, requests per client, initial delay and jitter</source>
        <translation>재시도 방식, 클라이언트마다 보낼 요청 수, 첫 시도 지연, 지터</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>고급 설정</translation>
    </message>
    <message>
        <source>Advanced (in use)</source>
        <translation>고급 설정(사용 중)</translation>
    </message>
    <message>
        <source>Random seed for jitter and for the attempts that are killed: the same seed gives the same run</source>
        <translation>지터와 강제 종료할 시도를 정하는 난수 시드입니다. 시드가 같으면 실행도 같습니다</translation>
    </message>
    <message>
        <source>Stop after</source>
        <translation>총 요청 수</translation>
    </message>
    <message>
        <source>The traffic ends after this many requests in total</source>
        <translation>전체 요청 수가 이 값에 이르면 트래픽이 끝납니다</translation>
    </message>
    <message>
        <source>Cut power after</source>
        <translation>전원 차단 시점</translation>
    </message>
    <message>
        <source>Simulates a power cut after this many acknowledged requests</source>
        <translation>성공 응답 수가 이 값에 이르면 전원 차단을 시뮬레이션합니다</translation>
    </message>
    <message>
        <source>The request body. A server that compares it can reject a reused request ID.</source>
        <translation>요청 본문. 서버가 이 내용을 비교하면 재사용된 요청 ID를 거절할 수 있습니다.</translation>
    </message>
    <message>
        <source>off</source>
        <translation>안 함</translation>
    </message>
    <message>
        <source>no, between two steps</source>
        <translation>사용 안 함(단계 사이)</translation>
    </message>
    <message>
        <source>Crash inside a step</source>
        <translation>단계 도중의 장애</translation>
    </message>
    <message>
        <source>PRAGMA journal_mode: how SQLite makes a commit atomic</source>
        <translation>PRAGMA journal_mode: SQLite가 커밋의 원자성을 보장하는 방식입니다</translation>
    </message>
    <message>
        <source>Move the kill point into a commit, between SQLite’s file operations</source>
        <translation>종료 지점을 커밋 안, SQLite의 파일 연산 사이로 옮깁니다</translation>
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
    <message>
        <source>%1 is an input of this export and was not overwritten. Choose another name.</source>
        <translation>%1: 이 내보내기의 입력 파일이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::FaultAnswer</name>
    <message>
        <source>✗ Wrong</source>
        <translation>✗ 오답</translation>
    </message>
    <message>
        <source>✓ Correct</source>
        <translation>✓ 정답</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>재생</translation>
    </message>
    <message>
        <source>✗ Wrong place</source>
        <translation>✗ 종료 지점 오답</translation>
    </message>
</context>
<context>
    <name>retrylab::FieldForm</name>
    <message>
        <source>Range: %L1 to %L2.</source>
        <translation>범위: %L1~%L2.</translation>
    </message>
    <message>
        <source>Receiver deduplicates</source>
        <translation>받는 쪽이 중복 제거</translation>
    </message>
    <message>
        <source>The email service stores message IDs and never sends the same message twice</source>
        <translation>메일 서비스가 메시지 번호를 저장해 같은 메시지를 두 번 보내지 않습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::FigureDialog</name>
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
        <source>%1× (%2 dpi)</source>
        <translation>%1× (%2 dpi)</translation>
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
        <source>Copied.</source>
        <translation>복사했습니다.</translation>
    </message>
    <message>
        <source>Omit process IDs and times</source>
        <translation>프로세스 ID와 시간 제외</translation>
    </message>
    <message>
        <source>Print (greyscale)</source>
        <translation>인쇄용 회색조</translation>
    </message>
    <message>
        <source>These vary between runs. Omit them to get the same figure every time you run the experiment.</source>
        <translation>실행마다 달라지는 값입니다. 제외하면 같은 실험에서 항상 같은 그림이 나옵니다.</translation>
    </message>
    <message>
        <source>Images (*.png *.pdf *.svg)</source>
        <translation>그림 (*.png *.pdf *.svg)</translation>
    </message>
    <message>
        <source>Page</source>
        <translation>페이지</translation>
    </message>
    <message>
        <source>Slide (16:9)</source>
        <translation>슬라이드(16:9)</translation>
    </message>
    <message>
        <source>Printed column</source>
        <translation>인쇄물의 한 단</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>크기</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>형식</translation>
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
        <source>No file operation has been recorded.</source>
        <translation>기록된 파일 연산이 없습니다.</translation>
    </message>
    <message>
        <source>⊕ create</source>
        <translation>⊕ 만들기</translation>
    </message>
    <message>
        <source>■ write</source>
        <translation>■ 쓰기</translation>
    </message>
    <message>
        <source>◆ fsync the file</source>
        <translation>◆ 파일 fsync</translation>
    </message>
    <message>
        <source>◇ fsync the directory</source>
        <translation>◇ 디렉터리 fsync</translation>
    </message>
    <message>
        <source>⊖ truncate</source>
        <translation>⊖ 자르기</translation>
    </message>
    <message>
        <source>⊖ delete</source>
        <translation>⊖ 삭제</translation>
    </message>
    <message>
        <source>✕ kill point</source>
        <translation>✕ 종료 지점</translation>
    </message>
</context>
<context>
    <name>retrylab::FileSettingsField</name>
    <message>
        <source>PRAGMA journal_mode: how SQLite makes a commit atomic</source>
        <translation>PRAGMA journal_mode: SQLite가 커밋의 원자성을 보장하는 방식입니다</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: when SQLite calls fsync</source>
        <translation>PRAGMA synchronous: SQLite가 fsync를 언제 호출할지 정합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::FileWatcher</name>
    <message>
        <source>The lab file is too large for a simulated power cut. Turn on “Empty the tables first”.</source>
        <translation>실험 파일이 너무 커서 전원 차단을 시뮬레이션할 수 없습니다. “먼저 테이블 비움”을 켜세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::GradeSettingsBar</name>
    <message>
        <source>Assignment</source>
        <translation>과제</translation>
    </message>
    <message>
        <source>Handler</source>
        <translation>핸들러</translation>
    </message>
    <message>
        <source>Durability</source>
        <translation>지속성</translation>
    </message>
    <message>
        <source>Strict, as in the course</source>
        <translation>엄격: 학습 과정과 같음</translation>
    </message>
    <message>
        <source>Lenient: accept SQLite’s defaults</source>
        <translation>완화: SQLite 기본 설정 인정</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>명령</translation>
    </message>
    <message>
        <source>Python, or for example: node {}</source>
        <translation>기본값은 Python, 예: node {}</translation>
    </message>
    <message>
        <source>Starts a program in another language. It runs in the student’s folder; {} is the main file.</source>
        <translation>다른 언어의 프로그램을 실행할 명령입니다. 학생의 폴더에서 실행되며, {}는 메인 파일입니다.</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>빌드</translation>
    </message>
    <message>
        <source>None, or for example: make</source>
        <translation>기본값은 없음, 예: make</translation>
    </message>
    <message>
        <source>Compiles a program before it is tested. It runs in the student’s folder; {} is the main file.</source>
        <translation>검사하기 전에 프로그램을 컴파일할 명령입니다. 학생의 폴더에서 실행되며, {}는 메인 파일입니다.</translation>
    </message>
    <message>
        <source>Main file</source>
        <translation>메인 파일</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>자동</translation>
    </message>
    <message>
        <source>The name of the file to run if a student submitted several</source>
        <translation>학생이 파일을 여러 개 제출했을 때 실행할 파일의 이름</translation>
    </message>
    <message>
        <source>Scoring</source>
        <translation>채점 방식</translation>
    </message>
    <message>
        <source>Partial credit</source>
        <translation>부분 점수</translation>
    </message>
    <message>
        <source>All or nothing</source>
        <translation>부분 점수 없음</translation>
    </message>
    <message>
        <source>With partial credit, the score is the fraction of the task’s rules that a program meets. Doing no better than the starter earns nothing.</source>
        <translation>부분 점수는 과제의 규칙 중 프로그램이 충족한 비율입니다. 시작 코드보다 나아진 것이 없으면 0점입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::GradeTable</name>
    <message>
        <source>student %1</source>
        <translation>학생 %1</translation>
    </message>
    <message>
        <source>Grades</source>
        <translation>채점 결과</translation>
    </message>
</context>
<context>
    <name>retrylab::GradebookExport</name>
    <message>
        <source>Choose Moodle’s grading worksheet or Canvas’s gradebook export</source>
        <translation>Moodle의 채점 워크시트나 Canvas에서 내보낸 성적부 선택</translation>
    </message>
    <message>
        <source>CSV files (*.csv *.tsv *.txt);;All files (*)</source>
        <translation>CSV 파일 (*.csv *.tsv *.txt);;모든 파일 (*)</translation>
    </message>
    <message>
        <source>Fill in the gradebook</source>
        <translation>성적부 채우기</translation>
    </message>
    <message>
        <source>Which column gets the scores?</source>
        <translation>어느 열에 점수를 넣을까요?</translation>
    </message>
    <message>
        <source>%1, out of %2</source>
        <translation>%1, %2점 만점</translation>
    </message>
    <message>
        <source>Save the copy with the scores</source>
        <translation>점수를 채운 사본 저장</translation>
    </message>
    <message>
        <source>CSV files (*.csv)</source>
        <translation>CSV 파일 (*.csv)</translation>
    </message>
    <message>
        <source>To upload the copy to %1:</source>
        <translation>사본을 %1에 올리는 방법:</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>This copy may be out of date</source>
        <translation>이 사본은 최신 내용이 아닐 수 있습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::GuaranteeChip</name>
    <message>
        <source>Click to play the counterexample.</source>
        <translation>클릭하면 반례를 실행합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::GuaranteeModel</name>
    <message>
        <source>Design</source>
        <translation>설계</translation>
    </message>
</context>
<context>
    <name>retrylab::GuaranteePanel</name>
    <message>
        <source>Click a failure to play its counterexample.</source>
        <translation>실패한 칸을 클릭하면 반례를 실행합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::GuaranteeRow</name>
    <message>
        <source>Guarantees of the design “%1”</source>
        <translation>‘%1’ 설계의 보장</translation>
    </message>
    <message>
        <source>What this design survives</source>
        <translation>이 설계가 견디는 장애</translation>
    </message>
</context>
<context>
    <name>retrylab::GuaranteeView</name>
    <message>
        <source>Guarantees of each design</source>
        <translation>설계별 보장</translation>
    </message>
    <message>
        <source>Each cell is the result of a search with real workers. Click a failure, or press Enter, to play it.</source>
        <translation>각 칸은 실제 worker로 탐색한 결과입니다. 실패한 칸을 클릭하거나 Enter를 누르면 재현합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::HandInWriter</name>
    <message>
        <source>Hand in</source>
        <translation>제출용 문서 저장</translation>
    </message>
    <message>
        <source>Your name, so that your teacher knows whose hand-in it is:</source>
        <translation>누구의 문서인지 알 수 있도록 이름을 입력하세요:</translation>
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
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>A written answer is empty in: %1. You can write it and hand in again.</source>
        <translation>서술형 답이 비어 있습니다: %1. 답을 쓴 뒤 다시 제출할 수 있습니다.</translation>
    </message>
    <message>
        <source>Your name, for the hand-in</source>
        <translation>제출물에 넣을 이름</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Appears on your hand-in</source>
        <translation>제출용 문서에 표시됩니다</translation>
    </message>
</context>
<context>
    <name>retrylab::HeadlineBar</name>
    <message>
        <source>See what happens</source>
        <translation>결과 보기</translation>
    </message>
    <message>
        <source>Count hands</source>
        <translation>거수 집계</translation>
    </message>
    <message>
        <source>Add one vote for this answer</source>
        <translation>이 답에 한 표를 더합니다</translation>
    </message>
    <message>
        <source>Make this prediction and see the result</source>
        <translation>이렇게 예측하고 결과를 봅니다</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>건너뛰기</translation>
    </message>
    <message>
        <source>Poll the class: click an answer once for each raised hand</source>
        <translation>학생들의 예측을 집계합니다. 손을 든 학생 수만큼 답을 클릭하세요</translation>
    </message>
    <message>
        <source>Press 0, 1 or 2 to answer.</source>
        <translation>0, 1, 2 키로 답하세요.</translation>
    </message>
    <message>
        <source>Press %1 for %2.</source>
        <translation>%1 키: %2.</translation>
    </message>
    <message>
        <source>Open it on the Course page</source>
        <translation>‘학습 과정’ 화면에서 엽니다</translation>
    </message>
</context>
<context>
    <name>retrylab::HelpMenu</name>
    <message>
        <source>About Retry Lab</source>
        <translation>Retry Lab 정보</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>도움말(&amp;H)</translation>
    </message>
    <message>
        <source>What is this?</source>
        <translation>이것은 무엇인가요?</translation>
    </message>
    <message>
        <source>Click a control to see what it does</source>
        <translation>궁금한 항목을 클릭하면 설명이 나옵니다</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>설명서</translation>
    </message>
    <message>
        <source>Read and search the manual</source>
        <translation>설명서를 읽고 검색합니다</translation>
    </message>
    <message>
        <source>Glossary</source>
        <translation>용어집</translation>
    </message>
    <message>
        <source>Definitions of the terms on screen</source>
        <translation>화면에 나오는 용어의 뜻</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>단축키</translation>
    </message>
    <message>
        <source>Retry Lab %1
When is it safe to retry?

Real worker processes, killed with %4; a real SQLite file (SQLite %2); Qt %3.

Released under the MIT licence. Qt is used under the GNU LGPL, version 3.</source>
        <translation>Retry Lab %1
언제 재시도해도 안전할까요?

실제 worker 프로세스(강제 종료: %4), 실제 SQLite 파일(SQLite %2), Qt %3.

MIT 라이선스로 배포합니다. Qt는 GNU LGPL 버전 3에 따라 사용합니다.</translation>
    </message>
    <message>
        <source>Copy diagnostics</source>
        <translation>진단 정보 복사</translation>
    </message>
    <message>
        <source>Copy versions, folders and recent errors for a bug report</source>
        <translation>버그 보고에 필요한 버전, 폴더, 최근 오류를 복사합니다</translation>
    </message>
    <message>
        <source>Diagnostics copied. Paste them into your bug report. They contain none of your answers or code.</source>
        <translation>진단 정보를 복사했습니다. 버그 보고에 붙여 넣으세요. 답안이나 코드는 들어 있지 않습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::HelpWindow</name>
    <message>
        <source>Help</source>
        <translation>도움말</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>목차</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>설명서 검색</translation>
    </message>
    <message>
        <source>No page contains this text. Try a shorter or different term.</source>
        <translation>검색 결과가 없습니다. 더 짧은 검색어나 다른 검색어를 입력해 보세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::KillPointField</name>
    <message>
        <source>Outcome after the retry:</source>
        <translation>재시도한 뒤의 결과 예측:</translation>
    </message>
    <message>
        <source>a box is one commit</source>
        <translation>파란 상자 = 커밋 1회</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>At the kill point, kill the worker. The machine keeps running.</source>
        <translation>종료 지점에서 worker를 강제 종료합니다. 컴퓨터는 계속 실행됩니다.</translation>
    </message>
    <message>
        <source>Power cut</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>At the kill point, simulate a power cut: every worker dies, and unsynced writes may be lost. The run uses a temporary copy of the lab file.</source>
        <translation>종료 지점에서 전원 차단을 시뮬레이션합니다. 모든 worker가 종료되고 동기화되지 않은 쓰기는 유실될 수 있습니다. 실험 파일의 임시 사본으로 실행합니다.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>worst outcome of a run</source>
        <translation>실행했을 때 최악의 결과</translation>
    </message>
    <message>
        <source>outcome of a run</source>
        <translation>실행했을 때의 결과</translation>
    </message>
    <message>
        <source>outcome if killed there</source>
        <translation>그 지점에서 강제 종료할 때의 결과</translation>
    </message>
    <message>
        <source>you were right at %1 of %2</source>
        <translation>예측 %2개 중 %1개 적중</translation>
    </message>
    <message>
        <source>harm occurs even without the cut</source>
        <translation>전원 차단이 없어도 피해가 생김</translation>
    </message>
    <message>
        <source>harm occurs even without the kill</source>
        <translation>강제 종료가 없어도 피해가 생김</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>장애</translation>
    </message>
    <message>
        <source>Lost reply</source>
        <translation>응답 유실</translation>
    </message>
    <message>
        <source>The worker finishes, but its reply never reaches the client.</source>
        <translation>worker는 처리를 끝내지만 그 응답이 클라이언트에 도착하지 않습니다.</translation>
    </message>
    <message>
        <source>Run without a fault</source>
        <translation>장애 없이 실행합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::KillPointList</name>
    <message>
        <source>predict…</source>
        <translation>예측하기…</translation>
    </message>
    <message>
        <source>%1. Press Enter to predict its outcome.</source>
        <translation>%1. 결과를 예측하려면 Enter를 누르세요.</translation>
    </message>
    <message>
        <source>You predicted: %1.</source>
        <translation>내 예측: %1.</translation>
    </message>
    <message>
        <source>Steps and kill point</source>
        <translation>단계와 종료 지점</translation>
    </message>
    <message>
        <source>Every kill point is selected.</source>
        <translation>모든 종료 지점을 골랐습니다.</translation>
    </message>
    <message>
        <source>No kill point is selected.</source>
        <translation>종료 지점을 고르지 않았습니다.</translation>
    </message>
    <message>
        <source>The kill point is inside %1.</source>
        <translation>종료 지점은 %1 도중입니다.</translation>
    </message>
    <message>
        <source>Click between two steps, or use the arrow keys, to choose where the crash happens.</source>
        <translation>두 단계 사이를 클릭하거나 화살표 키로 장애가 날 지점을 고르세요.</translation>
    </message>
    <message>
        <source>The steps in one box commit atomically: all of their changes are stored, or none.</source>
        <translation>한 상자 안의 단계는 원자적으로 커밋되므로, 변경 내용이 모두 저장되거나 하나도 저장되지 않습니다.</translation>
    </message>
    <message>
        <source>%1. Worst outcome: %2.</source>
        <translation>%1. 최악의 결과: %2.</translation>
    </message>
    <message>
        <source>%1. Outcome: %2.</source>
        <translation>%1. 결과: %2.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>단계</translation>
    </message>
</context>
<context>
    <name>retrylab::KillPointPicker</name>
    <message>
        <source>correct</source>
        <translation>정답</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>오답</translation>
    </message>
    <message>
        <source>Steps and kill point</source>
        <translation>단계와 종료 지점</translation>
    </message>
    <message>
        <source>No kill point is selected.</source>
        <translation>종료 지점을 고르지 않았습니다.</translation>
    </message>
    <message>
        <source>Click between two steps, or use the arrow keys, to choose where the crash happens.</source>
        <translation>두 단계 사이를 클릭하거나 화살표 키로 장애가 날 지점을 고르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::LabFiles</name>
    <message>
        <source>New lab file…</source>
        <translation>새 실험 파일…</translation>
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
        <source>Clear this list</source>
        <translation>이 목록 비우기</translation>
    </message>
    <message>
        <source>Create an empty lab file in a folder of your choice</source>
        <translation>원하는 곳에 빈 실험 파일을 만듭니다</translation>
    </message>
    <message>
        <source>Clear the list of recent files without deleting them</source>
        <translation>최근 파일 목록을 비웁니다. 파일은 삭제하지 않습니다</translation>
    </message>
    <message>
        <source>Create the folder?</source>
        <translation>폴더를 만들까요?</translation>
    </message>
    <message>
        <source>The folder %1 does not exist.</source>
        <translation>폴더가 없습니다: %1</translation>
    </message>
    <message>
        <source>The drive may be disconnected, or the path may be misspelt.</source>
        <translation>드라이브가 연결되지 않았거나 경로가 잘못되었을 수 있습니다.</translation>
    </message>
    <message>
        <source>Create folder</source>
        <translation>폴더 만들기</translation>
    </message>
    <message>
        <source>Open default lab file</source>
        <translation>기본 실험 파일 열기</translation>
    </message>
    <message>
        <source>The lab file is open in another Retry Lab window.</source>
        <translation>실험 파일이 다른 Retry Lab 창에 열려 있습니다.</translation>
    </message>
    <message>
        <source>This window uses a temporary lab file, which is deleted when you quit.</source>
        <translation>이 창은 임시 실험 파일을 사용하며, 종료하면 파일이 삭제됩니다.</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>열기…</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>최근 파일 열기</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>열기</translation>
    </message>
    <message>
        <source>Open a lab file, a lecture, saved runs or a zip file of hand-ins</source>
        <translation>실험 파일, 강의, 저장한 실행 또는 제출물 zip 파일을 엽니다</translation>
    </message>
    <message>
        <source>Lab files, lectures, runs and class downloads (*.sqlite *.retrylab *.html *.zip)</source>
        <translation>실험 파일, 강의, 실행 기록, 학급 제출물 (*.sqlite *.retrylab *.html *.zip)</translation>
    </message>
</context>
<context>
    <name>retrylab::LabTools</name>
    <message>
        <source>Examples</source>
        <translation>예제</translation>
    </message>
    <message>
        <source>Choose a question to set up a whole experiment and run it</source>
        <translation>질문을 고르면 실험 전체를 설정하고 실행합니다</translation>
    </message>
    <message>
        <source>Add to lecture</source>
        <translation>강의에 추가</translation>
    </message>
    <message>
        <source>Add the finished run to the open lecture, or start a new lecture with it</source>
        <translation>끝난 실행을 열려 있는 강의에 추가하거나, 이 실행으로 새 강의를 시작합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::LabView</name>
    <message>
        <source>Scoreboard</source>
        <translation>집계표</translation>
    </message>
    <message>
        <source>Counterexample</source>
        <translation>반례</translation>
    </message>
    <message>
        <source>Compare the levels</source>
        <translation>수준 비교</translation>
    </message>
    <message>
        <source>Outcomes at each kill point</source>
        <translation>종료 지점별 결과</translation>
    </message>
    <message>
        <source>The settings have changed since this run started.</source>
        <translation>이 실행을 시작한 뒤에 설정이 바뀌었습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::LayersView</name>
    <message>
        <source>Where each row is, according to the write and fsync calls of this run. Data in the page cache has been written but not synced; the OS may have written it to disk already.</source>
        <translation>이 실행의 write와 fsync 호출로 알아낸 각 행의 위치입니다. 페이지 캐시의 데이터는 썼지만 동기화하지 않은 것으로, 운영체제가 이미 디스크에 반영했을 수도 있습니다.</translation>
    </message>
    <message>
        <source>+%L1 more</source>
        <translation>외 %L1개</translation>
    </message>
    <message>
        <source>no rows</source>
        <translation>행 없음</translation>
    </message>
</context>
<context>
    <name>retrylab::LectureExporter</name>
    <message>
        <source>Other files that cannot be written: %1</source>
        <translation>그 밖에 쓸 수 없는 파일: %1개</translation>
    </message>
    <message>
        <source>%1 is the open lecture and was not overwritten. Choose another name.</source>
        <translation>%1 파일은 열려 있는 강의이므로 덮어쓰지 않았습니다. 다른 이름을 지정하세요.</translation>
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
        <translation>강의를 저장하지 않았습니다. %1 파일을 연 뒤에 파일 내용이 변경되었습니다. “다른 이름으로 저장…”에서 덮어쓰거나 다른 이름을 고르세요.</translation>
    </message>
    <message>
        <source>Save lecture</source>
        <translation>강의 저장</translation>
    </message>
    <message>
        <source>The lecture has unsaved changes.</source>
        <translation>강의에 저장하지 않은 변경 사항이 있습니다.</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>다른 이름으로 저장…</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>저장 안 함</translation>
    </message>
    <message>
        <source>Lectures (*.retrylab)</source>
        <translation>강의 (*.retrylab)</translation>
    </message>
</context>
<context>
    <name>retrylab::LectureMenu</name>
    <message>
        <source>Add to lecture</source>
        <translation>강의에 추가</translation>
    </message>
    <message>
        <source>Add the finished run to the open lecture, or start a new lecture with it</source>
        <translation>끝난 실행을 열려 있는 강의에 추가하거나, 이 실행으로 새 강의를 시작합니다</translation>
    </message>
    <message>
        <source>Slides (PDF)…</source>
        <translation>슬라이드(PDF)…</translation>
    </message>
    <message>
        <source>16:9 slides, with a question and an answer for each run</source>
        <translation>실행마다 질문과 답이 한 장씩 있는 16:9 슬라이드</translation>
    </message>
    <message>
        <source>Worksheet and answer key (PDF)…</source>
        <translation>학습지와 정답지(PDF)…</translation>
    </message>
    <message>
        <source>Two files for printing</source>
        <translation>인쇄용 파일 두 개</translation>
    </message>
    <message>
        <source>Folder of figures…</source>
        <translation>그림 폴더…</translation>
    </message>
    <message>
        <source>One PNG image for each run</source>
        <translation>실행마다 PNG 이미지 하나</translation>
    </message>
    <message>
        <source>Web page…</source>
        <translation>웹 페이지…</translation>
    </message>
    <message>
        <source>One interactive page with all the runs</source>
        <translation>모든 실행이 담긴 대화형 페이지 하나</translation>
    </message>
    <message>
        <source>L&amp;ecture</source>
        <translation>강의(&amp;E)</translation>
    </message>
    <message>
        <source>Export the lecture</source>
        <translation>강의 내보내기</translation>
    </message>
    <message>
        <source>Preparing the lecture…</source>
        <translation>강의를 준비하는 중…</translation>
    </message>
    <message>
        <source>Folder for the figures</source>
        <translation>그림을 저장할 폴더</translation>
    </message>
    <message>
        <source>PDF files (*.pdf)</source>
        <translation>PDF 파일 (*.pdf)</translation>
    </message>
    <message>
        <source>The lecture is empty, so there is nothing to export.</source>
        <translation>강의가 비어 있어 내보낼 내용이 없습니다.</translation>
    </message>
    <message>
        <source>Exported to %1. The answer key is beside it.</source>
        <translation>%1에 내보냈습니다. 정답지는 같은 폴더에 있습니다.</translation>
    </message>
    <message>
        <source>Exported to %1</source>
        <translation>%1에 내보냈습니다</translation>
    </message>
    <message>
        <source>Figures for a printed column…</source>
        <translation>인쇄용 그림(한 단 너비)…</translation>
    </message>
    <message>
        <source>One PNG image for each run, 85 mm wide</source>
        <translation>실행마다 너비 85 mm의 PNG 그림 한 장</translation>
    </message>
    <message>
        <source>Folder for the notes</source>
        <translation>노트를 저장할 폴더</translation>
    </message>
    <message>
        <source>Slides (PowerPoint)…</source>
        <translation>슬라이드(PowerPoint)…</translation>
    </message>
    <message>
        <source>The same slides, with text that you can edit. This needs Pandoc.</source>
        <translation>글을 고칠 수 있는 슬라이드입니다. Pandoc이 필요합니다.</translation>
    </message>
    <message>
        <source>Handout (Word)…</source>
        <translation>유인물(Word)…</translation>
    </message>
    <message>
        <source>Each question with its answer and evidence, in a document that you can edit. This needs Pandoc.</source>
        <translation>질문마다 정답과 근거를 실은, 편집할 수 있는 문서입니다. Pandoc이 필요합니다.</translation>
    </message>
    <message>
        <source>Notes (Markdown)…</source>
        <translation>노트(Markdown)…</translation>
    </message>
    <message>
        <source>A folder of Markdown and figures, for Beamer or for your own template</source>
        <translation>Beamer나 직접 만든 서식에 쓸 Markdown과 그림이 든 폴더</translation>
    </message>
    <message>
        <source>PowerPoint files (*.pptx)</source>
        <translation>PowerPoint 파일 (*.pptx)</translation>
    </message>
    <message>
        <source>Word files (*.docx)</source>
        <translation>Word 파일 (*.docx)</translation>
    </message>
    <message>
        <source>The lecture</source>
        <translation>현재 강의</translation>
    </message>
    <message>
        <source>Present the supplied lecture</source>
        <translation>기본 제공 강의 발표</translation>
    </message>
    <message>
        <source>A question, a prediction and a live run for each topic</source>
        <translation>주제마다 질문하고, 예측하고, 실제로 실행합니다</translation>
    </message>
    <message>
        <source>Open the supplied lecture</source>
        <translation>기본 제공 강의 열기</translation>
    </message>
    <message>
        <source>Edit or export a copy of it on the Lecture page</source>
        <translation>‘강의’ 화면에서 사본을 편집하거나 내보냅니다</translation>
    </message>
    <message>
        <source>New lecture</source>
        <translation>새 강의</translation>
    </message>
    <message>
        <source>Start a lecture with a title slide</source>
        <translation>제목 슬라이드로 새 강의를 시작합니다</translation>
    </message>
    <message>
        <source>Open a lecture…</source>
        <translation>강의 열기…</translation>
    </message>
    <message>
        <source>Open a file on the Lecture page</source>
        <translation>파일을 ‘강의’ 화면에서 엽니다</translation>
    </message>
    <message>
        <source>Save the lecture as…</source>
        <translation>강의를 다른 이름으로 저장…</translation>
    </message>
    <message>
        <source>Save the lecture under another name</source>
        <translation>강의를 다른 이름으로 저장합니다</translation>
    </message>
    <message>
        <source>Close the lecture</source>
        <translation>강의 닫기</translation>
    </message>
    <message>
        <source>The supplied lecture</source>
        <translation>기본 제공 강의</translation>
    </message>
    <message>
        <source>Present the supplied lecture in 20 minutes</source>
        <translation>기본 제공 강의 20분 분량으로 발표</translation>
    </message>
    <message>
        <source>The supplied lecture without its optional slides</source>
        <translation>기본 제공 강의에서 생략 가능한 슬라이드를 뺀 것입니다</translation>
    </message>
    <message>
        <source>Resume the supplied lecture</source>
        <translation>기본 제공 강의 이어서 발표</translation>
    </message>
    <message>
        <source>Present it again from the slide where you left it</source>
        <translation>중단한 슬라이드부터 다시 발표합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::LectureOffer</name>
    <message>
        <source>When is it safe to retry?</source>
        <translation>언제 재시도해도 안전할까요?</translation>
    </message>
    <message>
        <source>Open the supplied lecture</source>
        <translation>기본 제공 강의 열기</translation>
    </message>
    <message>
        <source>Present it</source>
        <translation>바로 발표</translation>
    </message>
    <message>
        <source>Your own lecture</source>
        <translation>직접 만드는 강의</translation>
    </message>
    <message>
        <source>Start with a title slide, or finish a run in the Lab and click “Add to lecture”.</source>
        <translation>제목 슬라이드부터 만들거나, 실험실에서 실행을 마치고 ‘강의에 추가’를 누르세요.</translation>
    </message>
    <message>
        <source>New lecture</source>
        <translation>새 강의</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>파일 열기…</translation>
    </message>
    <message>
        <source>The supplied lecture has %1 slides, for about 65 minutes. Each experiment asks the class for a prediction, and then runs live. Open a copy to edit or export it.</source>
        <translation>기본 제공 강의는 슬라이드 %1장, 약 65분 분량입니다. 실험마다 학생에게 예측을 물은 뒤 그 자리에서 실행합니다. 사본을 열어 편집하거나 내보낼 수 있습니다.</translation>
    </message>
    <message>
        <source>Present it in 20 minutes</source>
        <translation>20분 분량으로 발표</translation>
    </message>
</context>
<context>
    <name>retrylab::LectureView</name>
    <message>
        <source>File</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>Start, open or close a lecture, or save it under another name</source>
        <translation>강의를 새로 만들거나, 열거나, 닫거나, 다른 이름으로 저장합니다</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>저장</translation>
    </message>
    <message>
        <source>Save all the slides in one file (Ctrl+S)</source>
        <translation>모든 슬라이드를 한 파일에 저장합니다 (Ctrl+S)</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>내보내기</translation>
    </message>
    <message>
        <source>Export the lecture as slides, a web page, a handout, a worksheet or figures</source>
        <translation>강의를 슬라이드, 웹 페이지, 유인물, 학습지 또는 그림으로 내보냅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::LectureWorkflow</name>
    <message>
        <source>Open a lecture</source>
        <translation>강의 열기</translation>
    </message>
    <message>
        <source>Run an experiment or an example to its end, and then click “Add to lecture”.</source>
        <translation>실험이나 예제를 끝까지 실행한 뒤 ‘강의에 추가’를 누르세요.</translation>
    </message>
    <message>
        <source>Add slides from a file</source>
        <translation>파일에서 슬라이드 추가</translation>
    </message>
    <message>
        <source>Added as slide %1. Edit it on the Lecture page.</source>
        <translation>%1번 슬라이드로 추가했습니다. ‘강의’ 화면에서 편집할 수 있습니다.</translation>
    </message>
    <message>
        <source>Finish a run in the Lab, and add it from there.</source>
        <translation>실험실에서 실행을 끝낸 뒤 그곳에서 추가하세요.</translation>
    </message>
    <message>
        <source>This grid cannot be a slide. Add a power-cut run instead: “Compare the levels” opens the grid while you present it.</source>
        <translation>이 표는 슬라이드로 추가할 수 없습니다. 전원 차단 실행을 추가하면 발표 중에 ‘수준 비교’로 이 표를 열 수 있습니다.</translation>
    </message>
    <message>
        <source>Only a finished run can be added to the lecture.</source>
        <translation>끝난 실행만 강의에 추가할 수 있습니다.</translation>
    </message>
    <message>
        <source>The slide has the new run. Check that its texts are still true.</source>
        <translation>슬라이드의 실행을 바꿨습니다. 적어 둔 글이 새 실행에도 맞는지 확인하세요.</translation>
    </message>
    <message>
        <source>The lecture is empty, so there is nothing to present.</source>
        <translation>강의가 비어 있어 발표할 내용이 없습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonPage</name>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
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
    <message>
        <source>Test it</source>
        <translation>테스트하기</translation>
    </message>
    <message>
        <source>Run without faults</source>
        <translation>장애 없이 실행</translation>
    </message>
    <message>
        <source>Run and compare</source>
        <translation>실행하고 비교하기</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>다시 실행</translation>
    </message>
    <message>
        <source>Running: %1 of %2</source>
        <translation>실행 중: %1/%2</translation>
    </message>
    <message>
        <source>Predict first. Unanswered questions: %1</source>
        <translation>먼저 예측해 보세요. 답하지 않은 문제: %1개</translation>
    </message>
    <message>
        <source>The text below assumes %1 = %2, but the result on this machine differs.</source>
        <translation>이 컴퓨터의 실행 결과가 아래 본문과 다릅니다. 본문의 값: %1 = %2.</translation>
    </message>
    <message>
        <source>Run the experiment with real processes and compare the result with your predictions</source>
        <translation>수업의 실험을 실제 프로세스로 실행하고 예측과 비교합니다</translation>
    </message>
    <message>
        <source>Restart lesson</source>
        <translation>이 수업 처음부터</translation>
    </message>
    <message>
        <source>Answer again for practice. Only your first answers count towards your score and hand-in.</source>
        <translation>연습 삼아 다시 풉니다. 점수와 제출용 문서에는 첫 답이 그대로 남습니다</translation>
    </message>
    <message>
        <source>Go to the next lesson</source>
        <translation>다음 수업으로 이동합니다</translation>
    </message>
    <message>
        <source>The lesson text, its questions and, after the run, the results.</source>
        <translation>수업 본문과 문제입니다. 실행한 뒤에는 결과도 표시됩니다.</translation>
    </message>
    <message>
        <source>Next question (%1 of %2)</source>
        <translation>다음 문제 (%1/%2)</translation>
    </message>
    <message>
        <source>Change the design first.</source>
        <translation>먼저 설계를 고치세요.</translation>
    </message>
    <message>
        <source>Summary ↓</source>
        <translation>정리 보기 ↓</translation>
    </message>
    <message>
        <source>Scroll to the summary, which defines this lesson’s terms</source>
        <translation>이 수업의 용어를 설명하는 정리로 이동합니다</translation>
    </message>
    <message>
        <source>Lock my predictions</source>
        <translation>예측 확정</translation>
    </message>
    <message>
        <source>Answer question %1 of %2</source>
        <translation>문제에 답하기 (%1/%2)</translation>
    </message>
    <message>
        <source>Skip this lesson</source>
        <translation>이 수업 건너뛰기</translation>
    </message>
    <message>
        <source>More</source>
        <translation>더 보기</translation>
    </message>
    <message>
        <source>Skip a question, or run, restart or skip the lesson</source>
        <translation>문제를 건너뛰거나, 수업을 실행하거나 다시 시작하거나 건너뜁니다</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonStage</name>
    <message>
        <source>Wider</source>
        <translation>넓게 보기</translation>
    </message>
    <message>
        <source>Show the list</source>
        <translation>목록 보기</translation>
    </message>
    <message>
        <source>Lesson experiments</source>
        <translation>수업의 실험</translation>
    </message>
    <message>
        <source>The experiments in this lesson. The selected one is shown below.</source>
        <translation>이 수업의 실험입니다. 고른 실험을 아래에 보여 줍니다.</translation>
    </message>
    <message>
        <source>Hide the lesson list to make room for the run. Click again to show it.</source>
        <translation>수업 목록을 숨겨 실행을 넓게 보여 줍니다. 다시 클릭하면 목록이 나타납니다.</translation>
    </message>
    <message>
        <source>Show the schema and the SQL of each step instead of the results</source>
        <translation>결과 대신 스키마와 각 단계의 SQL을 표시합니다</translation>
    </message>
    <message>
        <source>Step through it</source>
        <translation>단계별로 실행</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Explain the result and its cause</source>
        <translation>결과와 그 원인을 설명합니다</translation>
    </message>
    <message>
        <source>Open this experiment in the Lab to run it step by step</source>
        <translation>이 실험을 실험실에서 열어 한 단계씩 실행합니다</translation>
    </message>
    <message>
        <source>Your answer: %1</source>
        <translation>내 답: %1</translation>
    </message>
    <message>
        <source>Correct answer: %1</source>
        <translation>정답: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonsMenu</name>
    <message>
        <source>Hide outcomes until predicted</source>
        <translation>예측하기 전에는 결과 숨기기</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>제출용 문서 저장…</translation>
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
        <translation>zip 파일에서 학급 결과 보기…</translation>
    </message>
    <message>
        <source>Choose the folder of hand-ins</source>
        <translation>제출물 폴더 선택</translation>
    </message>
    <message>
        <source>Clear all answers</source>
        <translation>모든 답 지우기</translation>
    </message>
    <message>
        <source>Choose a lessons folder</source>
        <translation>수업 폴더 선택</translation>
    </message>
    <message>
        <source>Choose a folder for the new lesson</source>
        <translation>새 수업을 저장할 폴더 선택</translation>
    </message>
    <message>
        <source>New lesson from template…</source>
        <translation>템플릿으로 새 수업 만들기…</translation>
    </message>
    <message>
        <source>Create a folder with a short sample lesson to edit and a guide</source>
        <translation>편집할 수 있는 짧은 예제 수업과 안내서가 든 폴더를 만듭니다</translation>
    </message>
    <message>
        <source>Open my lessons…</source>
        <translation>직접 만든 수업 열기…</translation>
    </message>
    <message>
        <source>Open a folder with one subfolder per lesson, each containing lesson.json, en.md and ko.md</source>
        <translation>수업별 하위 폴더가 있는 폴더를 엽니다. 각 하위 폴더에는 lesson.json, en.md, ko.md가 들어 있습니다</translation>
    </message>
    <message>
        <source>Close my lessons</source>
        <translation>직접 만든 수업 닫기</translation>
    </message>
    <message>
        <source>Show only the built-in lessons</source>
        <translation>내장 수업만 보여 줍니다</translation>
    </message>
    <message>
        <source>Class results…</source>
        <translation>학급 결과…</translation>
    </message>
    <message>
        <source>Show each learner’s predictions and the most common mistakes from a folder of hand-ins. You can also drop the folder onto the window.</source>
        <translation>제출물 폴더를 읽어 학생별 예측과 가장 흔한 오답을 보여 줍니다. 폴더를 창에 끌어다 놓아도 됩니다.</translation>
    </message>
    <message>
        <source>Clear all answers…</source>
        <translation>모든 답 지우기…</translation>
    </message>
    <message>
        <source>Reset your progress in all lessons</source>
        <translation>모든 수업의 진도를 초기화합니다</translation>
    </message>
    <message>
        <source>Clear your answers to all lessons and exercises? Your score and the stages passed will be reset. Your Python file is kept.</source>
        <translation>모든 수업과 연습 문제의 답을 지울까요? 점수와 통과한 단계가 초기화됩니다. Python 파일은 그대로 남습니다.</translation>
    </message>
    <message>
        <source>Test my program…</source>
        <translation>직접 만든 프로그램…</translation>
    </message>
    <message>
        <source>Test your own program, written in any language</source>
        <translation>직접 만든 프로그램을 테스트합니다. 작성한 언어는 상관없습니다</translation>
    </message>
    <message>
        <source>Save your code and your answers as PDF, HTML or Markdown</source>
        <translation>코드와 답을 PDF, HTML 또는 Markdown으로 저장합니다</translation>
    </message>
    <message>
        <source>Read and grade the hand-ins or programs downloaded from a learning platform, without extracting them</source>
        <translation>학습 플랫폼에서 내려받은 제출 파일이나 프로그램을 압축을 풀지 않고 읽고 채점합니다</translation>
    </message>
    <message>
        <source>&amp;Course</source>
        <translation>학습 과정(&amp;C)</translation>
    </message>
    <message>
        <source>Ask for a prediction before each run and lesson, and hide the outcome at each kill point until it has one</source>
        <translation>실행과 수업을 시작하기 전에 예측을 묻고, 예측하기 전까지 종료 지점별 결과를 숨깁니다</translation>
    </message>
</context>
<context>
    <name>retrylab::LessonsView</name>
    <message>
        <source>Lessons</source>
        <translation>수업</translation>
    </message>
    <message>
        <source>The lessons, with the number of questions you answered correctly first time.</source>
        <translation>수업 목록과 첫 답으로 맞힌 문제 수입니다.</translation>
    </message>
    <message>
        <source>About %1 min left</source>
        <translation>약 %1분 남음</translation>
    </message>
</context>
<context>
    <name>retrylab::LevelGridView</name>
    <message>
        <source>Verdicts by kill point and failure</source>
        <translation>종료 지점과 장애별 판정</translation>
    </message>
    <message>
        <source>Each cell is a real run. Click a cell, or press Enter, to open that run.</source>
        <translation>각 칸은 실제 실행입니다. 칸을 클릭하거나 Enter를 누르면 그 실행이 열립니다.</translation>
    </message>
    <message>
        <source>power cut, %1</source>
        <translation>전원 차단, %1</translation>
    </message>
    <message>
        <source>kill, any level</source>
        <translation>강제 종료, 모든 수준</translation>
    </message>
    <message>
        <source>Disk states were sampled.</source>
        <translation>디스크 상태를 표본으로 검사했습니다.</translation>
    </message>
    <message>
        <source>fsyncs per commit</source>
        <translation>커밋당 fsync</translation>
    </message>
    <message>
        <source>not run yet</source>
        <translation>아직 실행하지 않음</translation>
    </message>
    <message>
        <source>the kill point was not reached</source>
        <translation>종료 지점에 도달하지 않음</translation>
    </message>
    <message>
        <source>%1 (sampled)</source>
        <translation>%1 (표본 검사)</translation>
    </message>
    <message>
        <source>or %1</source>
        <translation>또는 %1</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>외 %1가지</translation>
    </message>
    <message>
        <source>One client, journal %1.</source>
        <translation>클라이언트 1개, 저널 %1.</translation>
    </message>
    <message>
        <source>%1 clients in one interleaving, journal %2.</source>
        <translation>클라이언트 %1개(실행 순서 한 가지), 저널 %2.</translation>
    </message>
    <message>
        <source>Power cuts are simulated; a cell shows the worst possible outcome, not the most likely one.</source>
        <translation>전원 차단은 시뮬레이션이며, 각 칸은 가장 흔한 결과가 아니라 가능한 최악의 결과입니다.</translation>
    </message>
    <message>
        <source>power cut
%1</source>
        <translation>전원 차단
%1</translation>
    </message>
    <message>
        <source>kill
any level</source>
        <translation>강제 종료
모든 수준</translation>
    </message>
    <message>
        <source>Click a cell to run it</source>
        <translation>칸을 클릭해 실행</translation>
    </message>
    <message>
        <source>The last row includes a checkpoint.</source>
        <translation>마지막 행에는 체크포인트도 포함됩니다.</translation>
    </message>
    <message>
        <source>A second line names or counts the other possible outcomes.</source>
        <translation>칸의 둘째 줄은 그 밖에 가능한 결과나 그 개수입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::ListColumn</name>
    <message>
        <source>Untitled lecture</source>
        <translation>이름 없는 강의</translation>
    </message>
    <message>
        <source>The lecture has unsaved changes.</source>
        <translation>강의에 저장하지 않은 변경 사항이 있습니다.</translation>
    </message>
    <message>
        <source>Add slide</source>
        <translation>슬라이드 추가</translation>
    </message>
    <message>
        <source>A run from the Lab</source>
        <translation>실험실의 실행</translation>
    </message>
    <message>
        <source>Go to the Lab, where “Add to lecture” adds a finished run</source>
        <translation>실험실로 이동합니다. 실행을 마치고 ‘강의에 추가’를 누르세요</translation>
    </message>
    <message>
        <source>Text slide</source>
        <translation>텍스트 슬라이드</translation>
    </message>
    <message>
        <source>Add a slide with only text after the selected one</source>
        <translation>선택한 슬라이드 뒤에 글만 있는 슬라이드를 추가합니다</translation>
    </message>
    <message>
        <source>Title slide</source>
        <translation>제목 슬라이드</translation>
    </message>
    <message>
        <source>Add a slide with only text at the start</source>
        <translation>맨 앞에 글만 있는 슬라이드를 추가합니다</translation>
    </message>
    <message>
        <source>From a file…</source>
        <translation>파일에서 가져오기…</translation>
    </message>
    <message>
        <source>Add the slides or runs of a file after the selected slide</source>
        <translation>파일에 든 슬라이드나 실행을 선택한 슬라이드 뒤에 추가합니다</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>되돌리기</translation>
    </message>
    <message>
        <source>Undo the last change to the lecture</source>
        <translation>강의에서 마지막으로 바꾼 내용을 되돌립니다</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>다시 하기</translation>
    </message>
    <message>
        <source>Make the undone change again</source>
        <translation>되돌린 변경을 다시 적용합니다</translation>
    </message>
    <message>
        <source>Add a run, a text slide, or the slides of another file</source>
        <translation>실행, 텍스트 슬라이드, 다른 파일의 슬라이드를 추가합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::MainWindow</name>
    <message>
        <source>Quit</source>
        <translation>끝내기</translation>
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
        <source>There is no table on this page yet.</source>
        <translation>이 화면에는 아직 표가 없습니다.</translation>
    </message>
    <message>
        <source>Default settings</source>
        <translation>기본 설정으로</translation>
    </message>
    <message>
        <source>This lab file is also open in another Retry Lab window, so changes appear in both. To work independently, create a new lab file.</source>
        <translation>이 실험 파일은 다른 Retry Lab 창에도 열려 있어 변경이 양쪽에 모두 나타납니다. 따로 실험하려면 새 실험 파일을 만드세요.</translation>
    </message>
    <message>
        <source>Quit Retry Lab and stop all workers</source>
        <translation>Retry Lab과 모든 worker를 종료합니다</translation>
    </message>
    <message>
        <source>Export this page as PNG, PDF or SVG</source>
        <translation>이 화면을 PNG, PDF, SVG로 내보냅니다</translation>
    </message>
    <message>
        <source>Export this page’s tables as CSV, Markdown, LaTeX or JSON</source>
        <translation>이 화면의 표를 CSV, Markdown, LaTeX, JSON으로 내보냅니다</translation>
    </message>
    <message>
        <source>Pause for a prediction</source>
        <translation>예측할 때 일시 정지</translation>
    </message>
    <message>
        <source>Pause the run at the kill so that you can predict the outcome</source>
        <translation>결과를 예측할 수 있도록 강제 종료 시점에 실행을 일시 정지합니다</translation>
    </message>
    <message>
        <source>Restore all experiment settings to their defaults</source>
        <translation>모든 실험 설정을 기본값으로 복원합니다</translation>
    </message>
    <message>
        <source>This page has nothing to export as a figure yet.</source>
        <translation>이 화면에는 아직 그림으로 내보낼 내용이 없습니다.</translation>
    </message>
    <message>
        <source>Exit presentation</source>
        <translation>발표 끝내기</translation>
    </message>
    <message>
        <source>Return to the normal view</source>
        <translation>일반 화면으로 돌아갑니다</translation>
    </message>
    <message>
        <source>%1 contains rows that the experiment would delete. Specify a new file, or omit the file argument.</source>
        <translation>%1에 있는 행은 실험을 실행하면 삭제됩니다. 새 파일을 지정하거나 파일 인수를 생략하세요.</translation>
    </message>
    <message>
        <source>Retry Lab will quit when the export has finished.</source>
        <translation>내보내기가 끝나면 Retry Lab이 종료됩니다.</translation>
    </message>
    <message>
        <source>Present with large text, high contrast and fewer controls</source>
        <translation>큰 글자, 높은 대비, 간소한 컨트롤로 발표합니다</translation>
    </message>
    <message>
        <source>This page as a figure…</source>
        <translation>이 페이지를 그림으로…</translation>
    </message>
    <message>
        <source>This page’s tables as text…</source>
        <translation>이 페이지의 표를 텍스트로…</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>발표</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>내보내기</translation>
    </message>
</context>
<context>
    <name>retrylab::ManualController</name>
    <message>
        <source>List the actions on the diagram</source>
        <translation>구성도의 조작 목록 열기</translation>
    </message>
</context>
<context>
    <name>retrylab::MessageBar</name>
    <message>
        <source>Close this message</source>
        <translation>이 메시지 닫기</translation>
    </message>
    <message>
        <source>Some results are missing, because their tests could not run. %1</source>
        <translation>테스트를 실행하지 못해 일부 결과가 빠져 있습니다. %1</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Repeat the tests that could not run</source>
        <translation>실행하지 못한 테스트를 다시 실행합니다</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
</context>
<context>
    <name>retrylab::MilestonePage</name>
    <message>
        <source>✓ You have passed this stage. Your hand-in includes the code that passed it.</source>
        <translation>✓ 이 단계를 통과했습니다. 통과한 코드는 제출용 문서에 들어갑니다.</translation>
    </message>
    <message>
        <source>Still to do (about %1 min)</source>
        <translation>남은 항목(약 %1분)</translation>
    </message>
    <message>
        <source>What comes next</source>
        <translation>다음에 할 일</translation>
    </message>
    <message>
        <source>Hand in your work. The file contains your answers, the stages passed and the best tested version of each program, so test your latest changes first.</source>
        <translation>결과를 제출하세요. 제출용 문서에는 답안, 통과한 단계, 코드가 들어갑니다. 코드는 가장 많은 단계를 통과한 버전이 들어가므로, 방금 고친 코드는 먼저 테스트하세요.</translation>
    </message>
    <message>
        <source>You have finished the core path</source>
        <translation>핵심 과정을 마쳤습니다</translation>
    </message>
    <message>
        <source>Open the editor</source>
        <translation>편집기 열기</translation>
    </message>
    <message>
        <source>Skip this stage</source>
        <translation>이 단계 건너뛰기</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Continue the core path</source>
        <translation>핵심 과정 이어서 하기</translation>
    </message>
    <message>
        <source>Hand in…</source>
        <translation>제출용 문서 저장…</translation>
    </message>
    <message>
        <source>Optional practice</source>
        <translation>선택 연습</translation>
    </message>
    <message>
        <source>What you have covered</source>
        <translation>배운 내용</translation>
    </message>
    <message>
        <source>The best version of your handler passed all five stages. It replays retries, rejects conflicts, and keeps exactly one job through the crashes, races and power cuts that were tested.</source>
        <translation>직접 작성한 핸들러가 다섯 단계를 모두 통과했습니다. 재시도에는 저장된 결과를 돌려주고, 충돌은 거절하며, 테스트한 비정상 종료와 경쟁과 전원 차단에서 작업을 정확히 하나만 남깁니다.</translation>
    </message>
    <message>
        <source>The best version of your handler passed %1 of %2 stages.</source>
        <translation>직접 작성한 핸들러 중 가장 좋은 버전이 %2개 단계 중 %1개를 통과했습니다.</translation>
    </message>
    <message>
        <source>That version is handed in, even if you have changed the code since.</source>
        <translation>그 뒤에 코드를 고쳤더라도 통과했을 때의 코드가 제출됩니다.</translation>
    </message>
    <message>
        <source>What each design survives</source>
        <translation>설계별로 견디는 장애</translation>
    </message>
    <message>
        <source>Each test also reruns the earlier stages.</source>
        <translation>테스트할 때마다 앞 단계도 다시 검사합니다.</translation>
    </message>
    <message>
        <source>It has a file of its own, so you can start without the earlier stages.</source>
        <translation>별도의 파일을 쓰므로 앞 단계를 마치지 않아도 시작할 수 있습니다.</translation>
    </message>
    <message>
        <source>You need Python 3; without it, skip the stage and come back later.</source>
        <translation>Python 3이 필요합니다. 없다면 이 단계를 건너뛰고 나중에 돌아오세요.</translation>
    </message>
    <message>
        <source>Optional practice adds leases, reconciliation, queues and harder puzzles (%1 of %2 done).</source>
        <translation>선택 연습에서는 임대(lease), 대사(reconciliation), 큐를 다루고 더 어려운 퍼즐도 풉니다(%2개 중 %1개 완료).</translation>
    </message>
    <message>
        <source>Your handler has not passed any of its five stages yet.</source>
        <translation>핸들러의 다섯 단계 중 아직 통과한 단계가 없습니다.</translation>
    </message>
    <message>
        <source>Left from this sitting</source>
        <translation>이번 회차에서 남은 항목</translation>
    </message>
    <message>
        <source>The guide below takes your handler to a real web service, with HTTP and PostgreSQL.</source>
        <translation>아래 안내서에서는 핸들러를 HTTP와 PostgreSQL을 쓰는 실제 웹 서비스로 옮겨 봅니다.</translation>
    </message>
    <message>
        <source>Start the second sitting</source>
        <translation>2회차 시작하기</translation>
    </message>
    <message>
        <source>Open the guide to HTTP and PostgreSQL</source>
        <translation>HTTP와 PostgreSQL 안내서 열기</translation>
    </message>
    <message>
        <source>△ You have passed this stage with warnings. Your hand-in includes the code and the warnings.</source>
        <translation>△ 이 단계를 통과했지만 경고가 있습니다. 코드와 경고는 제출용 문서에 들어갑니다.</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>경고</translation>
    </message>
    <message>
        <source>Other programs that have passed: %1.</source>
        <translation>통과한 다른 프로그램: %1.</translation>
    </message>
    <message>
        <source>Passed with warnings</source>
        <translation>통과했지만 경고 있음</translation>
    </message>
    <message>
        <source>The course recommends the designs “%1”, “%2” and “%3”. The first two fail once the record has expired, which is why a client must stop in time; the third is on the *Designs* page. The table tests the lab’s designs, not your code.</source>
        <translation>이 과정에서 권장하는 설계는 ‘%1’, ‘%2’, ‘%3’입니다. 앞의 두 설계는 완료 기록이 만료되면 실패하므로 클라이언트는 제때 멈춰야 합니다. 세 번째 설계는 ‘설계’ 화면에 있습니다. 표는 여러분의 코드가 아니라 실험실의 설계를 테스트한 결과입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::MissedList</name>
    <message>
        <source>%1 (%2 of %3 wrong)</source>
        <translation>%1 (%3개 중 %2개 오답)</translation>
    </message>
    <message>
        <source>Try again what you missed. Your first answers still count.</source>
        <translation>틀린 문제를 다시 풀어 보세요. 점수에는 첫 답이 그대로 남습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::NameEncodingDialog</name>
    <message>
        <source>File name encoding</source>
        <translation>파일 이름 인코딩</translation>
    </message>
    <message>
        <source>Some file names are not UTF-8. Choose the encoding that shows them correctly.</source>
        <translation>일부 파일 이름이 UTF-8이 아닙니다. 이름이 올바르게 보이는 인코딩을 고르세요.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
</context>
<context>
    <name>retrylab::NoticeBar</name>
    <message>
        <source>Close</source>
        <translation>닫기</translation>
    </message>
</context>
<context>
    <name>retrylab::OutcomeCards</name>
    <message>
        <source>Outcomes of the power cut</source>
        <translation>전원 차단의 결과</translation>
    </message>
    <message>
        <source>Click an outcome to see a disk state that leads to it</source>
        <translation>결과를 클릭하면 그 결과로 이어지는 디스크 상태를 볼 수 있습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::OverviewView</name>
    <message>
        <source>Requests</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>One cell for each request. Click one, or use the arrow keys, to see its trace.</source>
        <translation>칸 하나가 요청 하나입니다. 칸을 클릭하거나 화살표 키를 누르면 그 요청의 트레이스가 나옵니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::PageRouter</name>
    <message>
        <source>Lessons and exercises: read, predict, run and compare</source>
        <translation>수업과 연습 문제: 읽고, 예측하고, 실행해 비교합니다</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>보관 기간</translation>
    </message>
    <message>
        <source>Compare how long records are kept with how long clients may retry</source>
        <translation>완료 기록의 보관 기간과 클라이언트의 재시도 허용 기간을 비교합니다</translation>
    </message>
    <message>
        <source>Power cuts</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Hand-in saved to %1</source>
        <translation>제출용 문서를 저장했습니다: %1</translation>
    </message>
    <message>
        <source>Not included, because these answers have not been run or solved yet: %1.</source>
        <translation>아직 실행하지 않았거나 해결하지 못해 제출에서 빠진 답이 있습니다: %1.</translation>
    </message>
    <message>
        <source>Kill a worker or cut the power at any step, and let the clients retry</source>
        <translation>원하는 단계에서 worker를 강제 종료하거나 전원을 차단하고, 클라이언트가 재시도하게 합니다</translation>
    </message>
    <message>
        <source>Course</source>
        <translation>학습 과정</translation>
    </message>
    <message>
        <source>Lab</source>
        <translation>실험실</translation>
    </message>
    <message>
        <source>Designs</source>
        <translation>설계</translation>
    </message>
    <message>
        <source>Durability</source>
        <translation>지속성</translation>
    </message>
    <message>
        <source>See which synchronous level is safe in a power cut, and why</source>
        <translation>전원이 끊겨도 안전한 synchronous 수준과 그 이유를 알아봅니다</translation>
    </message>
    <message>
        <source>Compare what the designs survive, or build your own</source>
        <translation>설계별로 견디는 장애를 비교하거나 직접 설계합니다</translation>
    </message>
    <message>
        <source>Lecture</source>
        <translation>강의</translation>
    </message>
    <message>
        <source>Edit, present and export slides</source>
        <translation>슬라이드를 편집하고, 발표하고, 내보냅니다</translation>
    </message>
</context>
<context>
    <name>retrylab::PageTilesView</name>
    <message>
        <source>Pages in the OS cache and on the disk</source>
        <translation>OS 캐시와 디스크에 있는 페이지</translation>
    </message>
    <message>
        <source>Each tile is a page, a block of the file. “Maybe” means that the OS may have written all, part or none of it.</source>
        <translation>타일 하나가 파일을 이루는 블록인 페이지 하나입니다. ‘불확실’은 운영체제가 그 페이지를 전부 기록했을 수도, 일부만 기록했을 수도, 전혀 기록하지 않았을 수도 있다는 뜻입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::Pages</name>
    <message>
        <source>Pages</source>
        <translation>화면</translation>
    </message>
    <message>
        <source>Switch to another page</source>
        <translation>다른 화면으로 전환합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::PanelToggles</name>
    <message>
        <source>Why?</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>코드</translation>
    </message>
    <message>
        <source>Show the design as server code, marking the current line and where the server was killed</source>
        <translation>설계를 서버 코드로 보여 주고, 실행 중인 줄과 서버가 강제 종료된 줄을 표시합니다</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>저장 계층</translation>
    </message>
    <message>
        <source>Show where each row is: in memory, in the operating system’s cache or on disk</source>
        <translation>각 행이 메모리, 운영체제 캐시, 디스크 중 어디에 있는지 표시합니다</translation>
    </message>
    <message>
        <source>What if?</source>
        <translation>조건을 바꾸면?</translation>
    </message>
    <message>
        <source>Show the settings and the run controls</source>
        <translation>설정과 실행 버튼을 표시합니다</translation>
    </message>
    <message>
        <source>Guarantees</source>
        <translation>보장</translation>
    </message>
    <message>
        <source>Outcomes and guarantees</source>
        <translation>지점별 결과와 보장</translation>
    </message>
    <message>
        <source>Test the design in the background, and show its outcome at each kill point and the faults that it survives</source>
        <translation>설계를 백그라운드에서 테스트해 종료 지점별 결과와 견디는 장애를 보여 줍니다</translation>
    </message>
    <message>
        <source>Explain the result, under its trace</source>
        <translation>트레이스 아래에 결과 설명 표시</translation>
    </message>
    <message>
        <source>Cover the server</source>
        <translation>서버 가리기</translation>
    </message>
    <message>
        <source>Show only what the clients know</source>
        <translation>클라이언트가 아는 것만 보여 줍니다</translation>
    </message>
</context>
<context>
    <name>retrylab::PlaybackBar</name>
    <message>
        <source>Back to the live run</source>
        <translation>현재 실행으로 돌아가기</translation>
    </message>
    <message>
        <source>Return to the latest point of the most recent run</source>
        <translation>가장 최근 실행의 마지막 시점으로 돌아갑니다</translation>
    </message>
    <message>
        <source>Resume from here</source>
        <translation>여기서부터 이어서 실행</translation>
    </message>
    <message>
        <source>Re-execute the run up to this point with real workers. You can then step, kill a worker or send a different request.</source>
        <translation>실제 worker로 이 시점까지 실행을 재현합니다. 그 뒤에는 한 단계씩 진행하거나, worker를 강제 종료하거나, 다른 요청을 보낼 수 있습니다.</translation>
    </message>
    <message>
        <source>Step forward</source>
        <translation>한 단계 앞으로</translation>
    </message>
    <message>
        <source>After rewinding, go to the next row</source>
        <translation>되감은 상태에서 다음 행으로 이동합니다</translation>
    </message>
    <message>
        <source>Replay the crash</source>
        <translation>장애 순간 다시 보기</translation>
    </message>
    <message>
        <source>Rewind every panel to the moment of the crash</source>
        <translation>모든 패널을 장애가 난 순간으로 되감습니다</translation>
    </message>
    <message>
        <source>Back to the result</source>
        <translation>결과로 돌아가기</translation>
    </message>
    <message>
        <source>Go to the end of the run</source>
        <translation>실행의 끝으로 이동합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::ProcessBar</name>
    <message>
        <source>running</source>
        <translation>실행 중</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>%1번 줄</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>대기 중</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>강제 종료됨</translation>
    </message>
    <message>
        <source>process %1</source>
        <translation>프로세스 %1</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>한 단계</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>계속</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>강제 종료</translation>
    </message>
</context>
<context>
    <name>retrylab::PuzzleColumn</name>
    <message>
        <source>Goal: %1</source>
        <translation>목표: %1</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>단계</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>해설</translation>
    </message>
    <message>
        <source>Moves</source>
        <translation>조작</translation>
    </message>
</context>
<context>
    <name>retrylab::PuzzleStage</name>
    <message>
        <source>View</source>
        <translation>보기</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>트레이스</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>테이블</translation>
    </message>
    <message>
        <source>Limits:</source>
        <translation>제약 조건:</translation>
    </message>
</context>
<context>
    <name>retrylab::PuzzleView</name>
    <message>
        <source>Hint:</source>
        <translation>힌트:</translation>
    </message>
    <message>
        <source>Next solution step</source>
        <translation>풀이의 다음 단계</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>계속</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>되돌리기</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>처음부터</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>힌트</translation>
    </message>
    <message>
        <source>Another hint</source>
        <translation>힌트 더 보기</translation>
    </message>
    <message>
        <source>Show solution</source>
        <translation>풀이 보기</translation>
    </message>
    <message>
        <source>If you have not solved the task yet, your hand-in notes that you viewed the solution.</source>
        <translation>아직 해결하지 않은 과제라면, 풀이를 보았다는 사실이 제출 문서에 기록됩니다.</translation>
    </message>
    <message>
        <source>1–9 step a worker</source>
        <translation>1–9 worker 한 단계</translation>
    </message>
    <message>
        <source>K cuts the power</source>
        <translation>K 전원 차단</translation>
    </message>
    <message>
        <source>K kills the last one stepped</source>
        <translation>K 마지막에 진행한 worker 강제 종료</translation>
    </message>
    <message>
        <source>C advances the clock</source>
        <translation>C 시계 앞당기기</translation>
    </message>
    <message>
        <source>Space continues · Backspace undoes · R restarts</source>
        <translation>Space 계속 · Backspace 되돌리기 · R 처음부터</translation>
    </message>
    <message>
        <source>Keys (in the list, press Enter first): %1</source>
        <translation>키(목록에서는 먼저 Enter): %1</translation>
    </message>
    <message>
        <source>T times out or retries</source>
        <translation>T 타임아웃 또는 재시도</translation>
    </message>
    <message>
        <source>A delivers, D drops, U duplicates and L delays the first message</source>
        <translation>첫 번째 메시지 A 전달, D 유실, U 복제, L 지연</translation>
    </message>
    <message>
        <source>A delivers, D drops and L delays the first message</source>
        <translation>첫 번째 메시지 A 전달, D 유실, L 지연</translation>
    </message>
    <message>
        <source>Play the next move without a fault.</source>
        <translation>장애 없이 다음 단계를 진행합니다.</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Continue (Enter)</source>
        <translation>계속 (Enter)</translation>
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
        <source>Answer</source>
        <translation>답 보기</translation>
    </message>
    <message>
        <source>Solved earlier with different steps.</source>
        <translation>이전에 다른 단계 구성으로 해결했습니다.</translation>
    </message>
    <message>
        <source>Show that point of the run next to the text</source>
        <translation>실행의 해당 시점을 본문 옆에 보여 줍니다</translation>
    </message>
    <message>
        <source>Reveal the answer once you have thought about the question</source>
        <translation>먼저 생각해 보고 이 문제의 답을 확인하세요</translation>
    </message>
    <message>
        <source>You have not changed the design, so it was not tested.</source>
        <translation>설계를 고치지 않아 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>Model answer:</source>
        <translation>모범 답안:</translation>
    </message>
    <message>
        <source>You did not select a kill point, so none was tested.</source>
        <translation>종료 지점을 선택하지 않아 테스트하지 않았습니다.</translation>
    </message>
    <message>
        <source>The run gave no result for this question.</source>
        <translation>이 문제에 해당하는 실행 결과가 없습니다.</translation>
    </message>
    <message>
        <source>Correct: %1</source>
        <translation>정답입니다: %1</translation>
    </message>
    <message>
        <source>No prediction. Result: %1</source>
        <translation>예측하지 않음 · 실제 결과: %1</translation>
    </message>
    <message>
        <source>You predicted: %1. Result: %2</source>
        <translation>내 예측: %1 · 실제 결과: %2</translation>
    </message>
    <message>
        <source>killed %1</source>
        <translation>%1 강제 종료</translation>
    </message>
    <message>
        <source>two concurrent requests</source>
        <translation>동시 요청 2개</translation>
    </message>
    <message>
        <source>no fault</source>
        <translation>장애 없음</translation>
    </message>
    <message>
        <source>How it fails (%1):</source>
        <translation>실패하는 경우(%1):</translation>
    </message>
    <message>
        <source>One solution: %1</source>
        <translation>풀이의 한 예: %1</translation>
    </message>
    <message>
        <source>Show solution</source>
        <translation>풀이 보기</translation>
    </message>
    <message>
        <source>If you have not solved the task yet, your hand-in notes that you viewed the solution.</source>
        <translation>아직 해결하지 않은 과제라면, 풀이를 보았다는 사실이 제출 문서에 기록됩니다.</translation>
    </message>
    <message>
        <source>The original server failed (%1). The run shows your repair in the same situation.</source>
        <translation>원래 서버는 실패했습니다(%1). 옆의 실행은 고친 서버가 같은 상황을 겪는 모습입니다.</translation>
    </message>
    <message>
        <source>Solved!</source>
        <translation>해결했습니다!</translation>
    </message>
    <message>
        <source>Correct. The result of a kill there: %1</source>
        <translation>정답입니다. 그 지점에서 종료한 결과: %1</translation>
    </message>
    <message>
        <source>Correct kill point: %1</source>
        <translation>올바른 종료 지점: %1</translation>
    </message>
    <message>
        <source>Correct kill points: %1</source>
        <translation>올바른 종료 지점: %1</translation>
    </message>
    <message>
        <source>You chose: %1. The result of a kill there: %2</source>
        <translation>선택: %1. 그 지점에서 강제 종료한 결과: %2</translation>
    </message>
    <message>
        <source>Show the correct run</source>
        <translation>정답의 실행 보기</translation>
    </message>
</context>
<context>
    <name>retrylab::QuestionSteps</name>
    <message>
        <source>The email service deduplicates by message ID.</source>
        <translation>메일 서비스가 메시지 번호로 중복을 제거합니다.</translation>
    </message>
    <message>
        <source>The email service does not deduplicate.</source>
        <translation>메일 서비스가 중복을 제거하지 않습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::QuitPrompt</name>
    <message>
        <source>Your latest answers have not been saved.</source>
        <translation>최근에 입력한 답이 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The copy was not saved.</source>
        <translation>사본을 저장하지 못했습니다.</translation>
    </message>
    <message>
        <source>Work not saved</source>
        <translation>저장되지 않은 내용</translation>
    </message>
    <message>
        <source>Save a copy…</source>
        <translation>사본 저장…</translation>
    </message>
    <message>
        <source>Quit without saving</source>
        <translation>저장하지 않고 끝내기</translation>
    </message>
    <message>
        <source>Name a new folder for the copy</source>
        <translation>사본을 저장할 새 폴더 이름 입력</translation>
    </message>
    <message>
        <source>Your code in %1 has not been saved.</source>
        <translation>%1의 코드가 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>You can save a copy to another folder, and load it later with File › Recover unsaved work.</source>
        <translation>다른 폴더에 사본을 저장해 두면 나중에 ‘파일 › 저장하지 않은 내용 복구’로 불러올 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::ReconcileBar</name>
    <message>
        <source>mismatches: %1</source>
        <translation>불일치: %1</translation>
    </message>
    <message>
        <source>not compared: request in progress</source>
        <translation>요청 처리 중이라 비교 불가</translation>
    </message>
    <message>
        <source>charges and records match</source>
        <translation>결제와 완료 기록이 일치함</translation>
    </message>
    <message>
        <source>Reconcile</source>
        <translation>결제 대사</translation>
    </message>
    <message>
        <source>Compare the payment service’s charges with the records, refund unrecorded or duplicate charges, and create missing ones. Reconciliation is idempotent: repeating it changes nothing.</source>
        <translation>결제 서비스의 내역과 완료 기록을 대조해, 기록이 없거나 중복된 결제는 환불하고 누락된 결제는 처리합니다. 대사는 멱등하므로 반복해도 결과가 같습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RecoveryCopy</name>
    <message>
        <source>The recovery copy cannot be written, so a crash would lose your unsaved work.</source>
        <translation>복구 사본을 쓸 수 없습니다. 앱이 비정상 종료되면 저장하지 않은 내용을 잃게 됩니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RecoveryOffer</name>
    <message>
        <source>Recover unsaved work…</source>
        <translation>저장하지 않은 내용 복구…</translation>
    </message>
    <message>
        <source>Restore a saved copy…</source>
        <translation>저장한 사본 불러오기…</translation>
    </message>
    <message>
        <source>There is no unsaved work to recover.</source>
        <translation>복구할 내용이 없습니다.</translation>
    </message>
    <message>
        <source>New lecture</source>
        <translation>새 강의</translation>
    </message>
    <message>
        <source>Lecture %1</source>
        <translation>강의 %1</translation>
    </message>
    <message>
        <source>%1 (runs: %2)</source>
        <translation>%1(실행 %2개)</translation>
    </message>
    <message>
        <source>Answers (lessons: %1)</source>
        <translation>답(수업 %1개)</translation>
    </message>
    <message>
        <source>Designs: %1</source>
        <translation>설계: %1</translation>
    </message>
    <message>
        <source>Retry Lab ended before this work was saved (last change: %1).</source>
        <translation>다음 내용을 저장하기 전에 Retry Lab이 종료되었습니다(마지막 변경: %1).</translation>
    </message>
    <message>
        <source>A recovery copy of unsaved work cannot be read (last change: %1).</source>
        <translation>저장하지 않은 내용의 복구 사본을 읽을 수 없습니다(마지막 변경: %1).</translation>
    </message>
    <message>
        <source>“Not now” keeps the copy for the next start and for File › Recover unsaved work.</source>
        <translation>‘나중에’를 선택하면 사본이 남아 있어, 다음에 시작할 때나 ‘파일 › 저장하지 않은 내용 복구’에서 복구할 수 있습니다.</translation>
    </message>
    <message>
        <source>Recover unsaved work</source>
        <translation>저장하지 않은 내용 복구</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>복구</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>버리기</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>나중에</translation>
    </message>
    <message>
        <source>Choose the folder of the saved copy</source>
        <translation>사본을 저장한 폴더 선택</translation>
    </message>
    <message>
        <source>%1 contains no saved copy of your work.</source>
        <translation>%1 폴더에는 저장한 사본이 없습니다.</translation>
    </message>
    <message>
        <source>Coding stages (passed: %1)</source>
        <translation>코딩 단계(%1개 통과)</translation>
    </message>
    <message>
        <source>Code: %1</source>
        <translation>코드: %1</translation>
    </message>
    <message>
        <source>Restore work from before a crash or logout, or from a copy that you saved when quitting</source>
        <translation>비정상 종료나 로그아웃 전의 내용, 또는 종료할 때 저장한 사본을 복구합니다</translation>
    </message>
    <message>
        <source>There is no other unsaved work to recover.</source>
        <translation>더 복구할 내용이 없습니다.</translation>
    </message>
    <message>
        <source>If you saved a copy to another folder when quitting, you can restore it.</source>
        <translation>종료할 때 다른 폴더에 사본을 저장했다면 그 사본을 불러올 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RepairField</name>
    <message>
        <source>Revert</source>
        <translation>원래대로</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>조작 횟수: %1번</translation>
    </message>
    <message>
        <source>Any correct repair passes. Moving, adding, removing or replacing one step counts as one move.</source>
        <translation>올바르게 고치기만 하면 통과합니다. 단계 하나를 옮기거나, 추가하거나, 삭제하거나, 교체하면 한 번으로 셉니다.</translation>
    </message>
    <message>
        <source>Drag a step, or use the keys: arrows select · Ctrl+arrow moves · Delete removes</source>
        <translation>단계를 끌거나 키를 쓰세요: 화살표 선택 · Ctrl+화살표 이동 · Delete 삭제</translation>
    </message>
    <message>
        <source>Add a lease of %1</source>
        <translation>%1 임대 추가</translation>
    </message>
    <message>
        <source>The reservation expires after this time, and another attempt can take it over. Counts as one move.</source>
        <translation>이 시간이 지나면 예약이 만료되어 다른 시도가 인계받을 수 있습니다. 조작 한 번으로 셉니다.</translation>
    </message>
    <message>
        <source>The requests table has no primary key, and you cannot add one.</source>
        <translation>requests 테이블에는 기본 키가 없으며, 추가할 수도 없습니다.</translation>
    </message>
    <message>
        <source>Moves: %1 (★ for at most %2)</source>
        <translation>조작 횟수: %1번 (%2번 이하면 ★)</translation>
    </message>
</context>
<context>
    <name>retrylab::ReplaceQuestion</name>
    <message>
        <source>Export to %1?</source>
        <translation>%1 폴더로 내보낼까요?</translation>
    </message>
    <message>
        <source>These files will be replaced:</source>
        <translation>다음 파일을 덮어씁니다:</translation>
    </message>
    <message>
        <source>These figures in the folder are not part of this export:</source>
        <translation>폴더에 있는 다음 그림은 이번 내보내기에 속하지 않습니다:</translation>
    </message>
    <message>
        <source>Replace files</source>
        <translation>파일 덮어쓰기</translation>
    </message>
    <message>
        <source>Delete the figures that are not part of this export</source>
        <translation>이번 내보내기에 속하지 않는 그림 삭제</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>내보내기</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>덮어쓰기</translation>
    </message>
</context>
<context>
    <name>retrylab::ReportTabs</name>
    <message>
        <source>(no output)</source>
        <translation>(출력 없음)</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>과제</translation>
    </message>
    <message>
        <source>All checks</source>
        <translation>모든 검사</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>출력</translation>
    </message>
    <message>
        <source>The shortest failing run</source>
        <translation>가장 짧은 실패 사례</translation>
    </message>
    <message>
        <source>A run that passed</source>
        <translation>통과한 실행</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>직접 실행</translation>
    </message>
    <message>
        <source>Test result</source>
        <translation>테스트 결과</translation>
    </message>
    <message>
        <source>Previous version</source>
        <translation>이전 버전</translation>
    </message>
</context>
<context>
    <name>retrylab::RequestBar</name>
    <message>
        <source>Send</source>
        <translation>보내기</translation>
    </message>
    <message>
        <source>Send and step</source>
        <translation>보내고 단계 실행</translation>
    </message>
    <message>
        <source>Start a process and pause it before each statement. Two can exist at a time.</source>
        <translation>프로세스를 시작하고 각 문장 직전에 일시 정지합니다. 동시에 2개까지 실행할 수 있습니다.</translation>
    </message>
    <message>
        <source>Empty tables</source>
        <translation>테이블 비우기</translation>
    </message>
    <message>
        <source>End the processes and start again with a new database</source>
        <translation>프로세스를 종료하고 새 데이터베이스로 다시 시작합니다</translation>
    </message>
    <message>
        <source>Run your code with this request in a new process</source>
        <translation>새 프로세스에서 이 요청으로 코드를 실행합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::ResultPane</name>
    <message>
        <source>Result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>Click a row to rewind to it.</source>
        <translation>항목을 클릭하면 그 시점으로 되감습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RetentionBand</name>
    <message>
        <source>retry after %1</source>
        <translation>%1 뒤에 재시도</translation>
    </message>
    <message>
        <source>attempt 1</source>
        <translation>첫 시도</translation>
    </message>
    <message>
        <source>rejected as old: %1</source>
        <translation>오래되어 거절: %1</translation>
    </message>
    <message>
        <source>unsafe: no record for %1</source>
        <translation>위험: %1 동안 완료 기록 없음</translation>
    </message>
    <message>
        <source>no record at the last moment</source>
        <translation>마지막 순간에는 완료 기록 없음</translation>
    </message>
    <message>
        <source>clients may retry</source>
        <translation>재시도 허용</translation>
    </message>
    <message>
        <source>records are kept</source>
        <translation>완료 기록 보관</translation>
    </message>
    <message>
        <source>Time axis</source>
        <translation>시간 축</translation>
    </message>
    <message>
        <source>Drag either bar or the retry. Up and Down choose one of them; Left and Right move it.</source>
        <translation>막대나 재시도를 끌어 보세요. 위아래 화살표 키로 고르고, 좌우 화살표 키로 옮길 수도 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RetentionColumn</name>
    <message>
        <source>Retry after</source>
        <translation>재시도까지의 시간</translation>
    </message>
    <message>
        <source>When the retry is sent. This uses the lab clock, so you do not have to wait.</source>
        <translation>재시도를 보내는 시각. 실험 시계를 사용하므로 실제로 기다리지 않습니다.</translation>
    </message>
    <message>
        <source>Retry window</source>
        <translation>재시도 허용 기간</translation>
    </message>
    <message>
        <source>Retry window: how long a client may keep retrying a request</source>
        <translation>재시도 허용 기간: 클라이언트가 요청을 재시도할 수 있는 기간</translation>
    </message>
    <message>
        <source>Retention period</source>
        <translation>보관 기간</translation>
    </message>
    <message>
        <source>Retention period for completion records, such as 90s, 15m, 1h or 7d</source>
        <translation>완료 기록의 보관 기간. 예: 90s, 15m, 1h, 7d</translation>
    </message>
    <message>
        <source>After expiry</source>
        <translation>만료 후</translation>
    </message>
    <message>
        <source>Treat as new</source>
        <translation>새 요청 처리</translation>
    </message>
    <message>
        <source>The server processes any request that has no record</source>
        <translation>서버가 완료 기록이 없는 요청을 모두 새 요청으로 처리합니다</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>거절</translation>
    </message>
    <message>
        <source>The server rejects a request that is as old as the retention period</source>
        <translation>서버가 보관 기간만큼 오래된 요청을 거절합니다</translation>
    </message>
    <message>
        <source>A worker commits the job and its record, and is killed before it replies. The lab clock then jumps to the time of the retry, and expired records are deleted.</source>
        <translation>worker가 작업과 완료 기록을 커밋한 뒤 응답하기 전에 강제 종료됩니다. 이어서 실험 시계가 재시도 시각으로 이동하고, 만료된 기록이 삭제됩니다.</translation>
    </message>
    <message>
        <source>This retry arrives without delay. A real system needs a margin for delays and clock differences.</source>
        <translation>여기서는 재시도가 지연 없이 도착합니다. 실제 시스템에서는 지연과 시계 오차를 감안해 여유를 두어야 합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RetentionView</name>
    <message>
        <source>Retries</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>Step through it</source>
        <translation>단계별로 실행</translation>
    </message>
    <message>
        <source>Open the experiment in the Lab, paused before the first step</source>
        <translation>첫 단계 앞에서 일시 정지한 상태로 실험을 실험실에서 엽니다</translation>
    </message>
    <message>
        <source>“%1” is not a valid duration.</source>
        <translation>‘%1’: 올바른 기간이 아닙니다.</translation>
    </message>
    <message>
        <source>Examples: 90s, 15m, 1h, 7d (maximum 100 years).</source>
        <translation>예: 90s, 15m, 1h, 7d(최대 100년).</translation>
    </message>
    <message>
        <source>Running the retries…</source>
        <translation>재시도 실행 중…</translation>
    </message>
    <message>
        <source>Keep records for %1</source>
        <translation>%1 동안 보관하기</translation>
    </message>
    <message>
        <source>A record expires the moment it reaches its limit, so it must outlast the retry window</source>
        <translation>완료 기록은 보관 기간에 도달하는 순간 만료되므로, 재시도 허용 기간보다 오래 보관해야 합니다</translation>
    </message>
    <message>
        <source>Tested retries</source>
        <translation>테스트한 재시도</translation>
    </message>
    <message>
        <source>Each is a separate run. The result can change only when the record expires, so these runs stand for every allowed retry.</source>
        <translation>각각 따로 실행했습니다. 결과는 완료 기록이 만료될 때만 달라질 수 있으므로, 이 실행들로 허용된 재시도 전체를 판단합니다.</translation>
    </message>
    <message>
        <source>Open the lesson</source>
        <translation>수업 열기</translation>
    </message>
    <message>
        <source>Open the lesson on retention periods</source>
        <translation>보관 기간을 다루는 수업을 엽니다</translation>
    </message>
    <message>
        <source>Add to lecture</source>
        <translation>강의에 추가</translation>
    </message>
    <message>
        <source>Add this run to the open lecture, or start a new lecture with it</source>
        <translation>이 실행을 열려 있는 강의에 추가하거나, 이 실행으로 새 강의를 시작합니다</translation>
    </message>
</context>
<context>
    <name>retrylab::ReviewConflictBar</name>
    <message>
        <source>Another review of this submission was saved. No score goes into the gradebook until you choose.</source>
        <translation>이 제출물에 다른 검토 내용도 저장되어 있습니다. 하나를 고를 때까지 성적부에 점수를 넣지 않습니다.</translation>
    </message>
    <message>
        <source>The other review</source>
        <translation>다른 검토 내용</translation>
    </message>
    <message>
        <source>Score: %1</source>
        <translation>점수: %1</translation>
    </message>
    <message>
        <source>Score: from the tests</source>
        <translation>점수: 검사 결과 그대로</translation>
    </message>
    <message>
        <source>No comment</source>
        <translation>의견 없음</translation>
    </message>
    <message>
        <source>Comment: %1</source>
        <translation>의견: %1</translation>
    </message>
    <message>
        <source>Use this other review</source>
        <translation>이 검토 내용 사용</translation>
    </message>
    <message>
        <source>Keep the review below</source>
        <translation>아래 검토 내용 유지</translation>
    </message>
</context>
<context>
    <name>retrylab::ReviewPage</name>
    <message>
        <source>Running the faults…</source>
        <translation>장애를 일으켜 보는 중…</translation>
    </message>
    <message>
        <source>%1 of 5 correct. Click a line to play a kill before it.</source>
        <translation>5개 중 %1개 정답입니다. 줄을 클릭하면 그 직전에 강제 종료한 실행을 보여 줍니다.</translation>
    </message>
    <message>
        <source>Where does a kill do harm? Click the first line that would not run.</source>
        <translation>어디에서 강제 종료되면 문제가 생길까요? 실행되지 못하는 첫 줄을 클릭하세요.</translation>
    </message>
    <message>
        <source>Your answer: %1</source>
        <translation>내 답: %1</translation>
    </message>
    <message>
        <source>Close the run</source>
        <translation>실행 닫기</translation>
    </message>
    <message>
        <source>Another one</source>
        <translation>하나 더</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>건너뛰기</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음</translation>
    </message>
    <message>
        <source>Check my answers</source>
        <translation>채점하기</translation>
    </message>
    <message>
        <source>Killed %1</source>
        <translation>%1에 강제 종료</translation>
    </message>
    <message>
        <source>Choose an answer for each of the five faults.</source>
        <translation>다섯 가지 장애에 모두 답하세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::ReviewPane</name>
    <message>
        <source>Confirm score and go to next</source>
        <translation>점수 확정하고 다음으로</translation>
    </message>
    <message>
        <source>Confirm score</source>
        <translation>점수 확정</translation>
    </message>
    <message>
        <source>Score</source>
        <translation>점수</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>의견</translation>
    </message>
    <message>
        <source>Appears on the student’s feedback page. Saved as you type.</source>
        <translation>학생의 피드백 페이지에 표시됩니다. 입력하는 대로 저장됩니다.</translation>
    </message>
    <message>
        <source>Mark this score as reviewed, so that it goes into the gradebook</source>
        <translation>이 점수를 검토 완료로 표시해 성적부에 들어가게 합니다</translation>
    </message>
    <message>
        <source>Undo my score</source>
        <translation>점수 되돌리기</translation>
    </message>
    <message>
        <source>Next to review</source>
        <translation>다음 검토 대상</translation>
    </message>
</context>
<context>
    <name>retrylab::RowsModel</name>
    <message>
        <source>earlier</source>
        <translation>이전 실행</translation>
    </message>
    <message>
        <source>%1 records with the same key</source>
        <translation>키가 같은 완료 기록이 %1개 있습니다</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>처리 중</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>발송</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>%1 charges for the same request</source>
        <translation>같은 요청에 결제 %1건</translation>
    </message>
    <message>
        <source>Whether the relay has marked the message as sent</source>
        <translation>전달 프로세스가 메시지를 발송 완료로 표시했는지 여부</translation>
    </message>
    <message>
        <source>to</source>
        <translation>받는 사람</translation>
    </message>
    <message>
        <source>text</source>
        <translation>내용</translation>
    </message>
    <message>
        <source>for</source>
        <translation>대상</translation>
    </message>
    <message>
        <source>key</source>
        <translation>키</translation>
    </message>
    <message>
        <source>another program</source>
        <translation>다른 프로그램</translation>
    </message>
    <message>
        <source>Not committed: this row is visible only inside this worker’s open transaction</source>
        <translation>커밋 전: 이 worker의 열린 트랜잭션 안에서만 보이는 행입니다</translation>
    </message>
    <message>
        <source>Added by the last change</source>
        <translation>마지막 변경으로 추가된 행입니다</translation>
    </message>
    <message>
        <source>status</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>INTEGER PRIMARY KEY, assigned by SQLite</source>
        <translation>INTEGER PRIMARY KEY: SQLite가 할당합니다</translation>
    </message>
    <message>
        <source>Refers to job %1, which does not exist</source>
        <translation>존재하지 않는 작업을 가리킵니다: 작업 #%1</translation>
    </message>
    <message>
        <source>The content of the job</source>
        <translation>작업의 내용</translation>
    </message>
    <message>
        <source>The request ID stored on the job</source>
        <translation>작업 행에 저장된 요청 번호</translation>
    </message>
    <message>
        <source>The same request was processed %1 times</source>
        <translation>같은 요청이 %1번 처리되었습니다</translation>
    </message>
    <message>
        <source>The caller; scope and rid together form the key</source>
        <translation>호출자. scope와 rid의 조합이 키가 됩니다</translation>
    </message>
    <message>
        <source>The request ID (idempotency key)</source>
        <translation>요청 번호(멱등성 키)</translation>
    </message>
    <message>
        <source>The request body, stored to detect a request ID reused with a different payload</source>
        <translation>요청 본문. 요청 번호가 다른 내용으로 재사용되는 것을 감지하려고 저장합니다</translation>
    </message>
    <message>
        <source>The job ID returned with REPLAY; NULL while the request is in progress</source>
        <translation>REPLAY와 함께 반환하는 작업 번호. 요청이 처리 중이면 NULL입니다</translation>
    </message>
    <message>
        <source>result is NULL: the key is reserved, but the request has not completed</source>
        <translation>result가 NULL입니다. 키는 예약되었지만 요청은 아직 완료되지 않았습니다</translation>
    </message>
    <message>
        <source>The message to send</source>
        <translation>보낼 메시지</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>대기</translation>
    </message>
    <message>
        <source>The recipient of the email</source>
        <translation>메일 수신자</translation>
    </message>
    <message>
        <source>The body of the email</source>
        <translation>메일 본문</translation>
    </message>
    <message>
        <source>%1 emails for the same request</source>
        <translation>같은 요청에 메일 %1통</translation>
    </message>
    <message>
        <source>The payment reference supplied by the caller</source>
        <translation>호출자가 지정한 결제 참조 값</translation>
    </message>
    <message>
        <source>The idempotency key that the service uses to deduplicate retries</source>
        <translation>서비스가 중복 제거에 쓰는 멱등성 키</translation>
    </message>
    <message>
        <source>refunded</source>
        <translation>환불됨</translation>
    </message>
    <message>
        <source>Refunded</source>
        <translation>환불됨</translation>
    </message>
    <message>
        <source>The scope and request ID</source>
        <translation>scope와 요청 번호</translation>
    </message>
    <message>
        <source>The job ID returned with REPLAY</source>
        <translation>REPLAY와 함께 반환하는 작업 번호</translation>
    </message>
    <message>
        <source>Lost: this row was committed, but did not survive the simulated power cut</source>
        <translation>유실: 커밋된 행이지만 전원 차단 시뮬레이션에서 사라졌습니다</translation>
    </message>
    <message>
        <source>Rolled back: this row was never committed</source>
        <translation>롤백: 커밋되지 못하고 사라진 행입니다</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>유실</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>롤백</translation>
    </message>
    <message>
        <source>result is NULL: the key is reserved, but no worker is handling the request</source>
        <translation>result가 NULL입니다. 키는 예약되어 있지만 이 요청을 처리 중인 worker가 없습니다</translation>
    </message>
    <message>
        <source>Damaged: SQLite read this row from the corrupt file, but no worker had inserted it</source>
        <translation>손상됨: SQLite가 손상된 파일에서 읽은 행으로, 어느 worker도 삽입한 적이 없습니다</translation>
    </message>
    <message>
        <source>damaged</source>
        <translation>손상됨</translation>
    </message>
    <message>
        <source>(written by)</source>
        <translation>(저장한 시도)</translation>
    </message>
    <message>
        <source>Not a column in the file: the attempt that inserted the row</source>
        <translation>파일에 있는 열이 아니며, 이 행을 삽입한 시도를 나타냅니다</translation>
    </message>
    <message>
        <source>queue %1, delivery %2</source>
        <translation>큐 %1, %2 번째 전달</translation>
    </message>
    <message>
        <source>client %1, attempt %2</source>
        <translation>클라이언트 %1, %2 번째 시도</translation>
    </message>
    <message>
        <source>delivery %1</source>
        <translation>%1 번째 전달</translation>
    </message>
    <message>
        <source>attempt %1</source>
        <translation>%1 번째 시도</translation>
    </message>
    <message>
        <source>Whether the charge has been refunded</source>
        <translation>결제가 환불되었는지 여부</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>결제됨</translation>
    </message>
    <message>
        <source>= key</source>
        <translation>= 키</translation>
    </message>
    <message>
        <source>Its worker died before storing the record, so a retry can repeat this job</source>
        <translation>완료 기록을 저장하기 전에 worker가 종료되어, 재시도가 이 작업을 반복할 수 있습니다</translation>
    </message>
    <message>
        <source>uncommitted</source>
        <translation>커밋 전</translation>
    </message>
    <message>
        <source>copy of %1</source>
        <translation>id %1의 중복</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>중복</translation>
    </message>
    <message>
        <source>Not a column in the file: what is unusual about the row</source>
        <translation>파일에 있는 열이 아닙니다. 행의 특이 사항을 보여 줍니다</translation>
    </message>
    <message>
        <source>no such job</source>
        <translation>없는 작업</translation>
    </message>
    <message>
        <source>no record</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>abandoned</source>
        <translation>방치됨</translation>
    </message>
</context>
<context>
    <name>retrylab::Run</name>
    <message>
        <source>The power cut cannot be simulated, because another program has written to the lab file.</source>
        <translation>다른 프로그램이 실험 파일에 썼기 때문에 전원 차단을 시뮬레이션할 수 없습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::RunChangeBar</name>
    <message>
        <source>Slide %1: change the settings and click Run.</source>
        <translation>%1번 슬라이드: 설정을 바꾸고 ‘실행’을 누르세요.</translation>
    </message>
    <message>
        <source>Use this run for the slide</source>
        <translation>이 실행을 슬라이드에 사용</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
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
        <source>Kill now</source>
        <translation>강제 종료</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>재시도</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>초기화</translation>
    </message>
    <message>
        <source>End the run and empty both tables</source>
        <translation>실행을 끝내고 두 테이블을 비웁니다</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>일시 정지</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>계속</translation>
    </message>
    <message>
        <source>Empty the tables?</source>
        <translation>테이블을 비울까요?</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>한 단계 뒤로</translation>
    </message>
    <message>
        <source>End of the run. Click Run or Step to start a new one.</source>
        <translation>실행이 끝났습니다. 새로 시작하려면 ‘실행’이나 ‘한 단계’를 누르세요.</translation>
    </message>
    <message>
        <source>Advance one step, starting a run if necessary</source>
        <translation>한 단계 진행합니다. 실행 중이 아니면 새로 시작합니다</translation>
    </message>
    <message>
        <source>Send SIGKILL immediately to every worker that is handling a request</source>
        <translation>요청을 처리 중인 모든 worker에 즉시 SIGKILL을 보냅니다</translation>
    </message>
    <message>
        <source>Rewind every panel by one step without undoing anything</source>
        <translation>모든 패널을 한 단계 되감습니다. 실행한 내용은 취소되지 않습니다</translation>
    </message>
    <message>
        <source>Instantly move the lab clock, which determines when records expire (see “Keep records”)</source>
        <translation>완료 기록의 만료 기준인 실험 시계를 즉시 조정합니다(‘완료 기록 보관’ 참고)</translation>
    </message>
    <message>
        <source>Clock forward one hour</source>
        <translation>시계를 한 시간 앞으로</translation>
    </message>
    <message>
        <source>Clock forward one day</source>
        <translation>시계를 하루 앞으로</translation>
    </message>
    <message>
        <source>Clock back one hour</source>
        <translation>시계를 한 시간 뒤로</translation>
    </message>
    <message>
        <source>Run this page’s experiment</source>
        <translation>이 화면의 실험을 실행합니다</translation>
    </message>
    <message>
        <source>Pause before the next event</source>
        <translation>다음 이벤트 전에 일시 정지합니다</translation>
    </message>
    <message>
        <source>Continue the run</source>
        <translation>실행을 계속합니다</translation>
    </message>
    <message>
        <source>The rows in %1 will be deleted (jobs: %2, records: %3).</source>
        <translation>%1의 행이 삭제됩니다(작업 %2개, 완료 기록 %3개).</translation>
    </message>
    <message>
        <source>Empty tables</source>
        <translation>비우기</translation>
    </message>
    <message>
        <source>Cut now</source>
        <translation>지금 차단</translation>
    </message>
    <message>
        <source>Simulate a power cut as soon as the current step ends</source>
        <translation>현재 단계가 끝나는 즉시 전원 차단을 시뮬레이션합니다</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>Stop the test or the traffic. In traffic, clients finish the requests that they have sent.</source>
        <translation>테스트나 트래픽을 중지합니다. 트래픽에서 이미 보낸 요청은 클라이언트가 마무리합니다.</translation>
    </message>
    <message>
        <source>Cut power</source>
        <translation>전원 차단</translation>
    </message>
    <message>
        <source>Simulate a power cut now. The run continues on a copy of the lab file.</source>
        <translation>지금 전원 차단을 시뮬레이션합니다. 실행은 실험 파일의 사본에서 이어집니다.</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>테스트</translation>
    </message>
    <message>
        <source>Test your program</source>
        <translation>프로그램을 테스트합니다</translation>
    </message>
    <message>
        <source>End of the lecture. Press Esc to leave the presentation.</source>
        <translation>강의가 끝났습니다. Esc를 누르면 발표를 마칩니다.</translation>
    </message>
    <message>
        <source>Stop and show the results so far</source>
        <translation>중지하고 지금까지의 결과를 보여 줍니다</translation>
    </message>
    <message>
        <source>The power cut has ended this run. Press %1 again to start a new one.</source>
        <translation>전원 차단으로 이 실행은 끝났습니다. 새로 시작하려면 %1 키를 한 번 더 누르세요.</translation>
    </message>
    <message>
        <source>Resend each client’s first request with the current payload</source>
        <translation>각 클라이언트의 첫 요청을 현재 요청 내용으로 다시 보냅니다</translation>
    </message>
    <message>
        <source>Lab clock</source>
        <translation>실험 시계</translation>
    </message>
    <message>
        <source>To keep the rows, untick “Empty the tables first” under More settings, or open another lab file.</source>
        <translation>행을 유지하려면 ‘추가 설정’에서 ‘먼저 테이블 비움’을 끄거나 다른 실험 파일을 여세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::RunFiles</name>
    <message>
        <source>Runs (*.retrylab)</source>
        <translation>실행 기록 (*.retrylab)</translation>
    </message>
    <message>
        <source>Save run…</source>
        <translation>실행 저장…</translation>
    </message>
    <message>
        <source>Save run</source>
        <translation>실행 저장</translation>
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
        <source>Save lecture</source>
        <translation>강의 저장</translation>
    </message>
    <message>
        <source>Not saved: this run would replace the open lecture %1. Choose another name, or use “Save lecture”.</source>
        <translation>저장하지 않았습니다. 열려 있는 강의 %1 파일을 이 실행으로 덮어쓰게 됩니다. 다른 이름을 고르거나 “강의 저장”을 사용하세요.</translation>
    </message>
    <message>
        <source>%1 contains no runs.</source>
        <translation>%1에는 저장된 실행이 없습니다.</translation>
    </message>
    <message>
        <source>Save the run on this page, including all its events</source>
        <translation>이 화면의 실행을 모든 이벤트와 함께 저장합니다</translation>
    </message>
    <message>
        <source>This page has no run to save.</source>
        <translation>이 화면에는 저장할 수 있는 실행이 없습니다.</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>저장했습니다: %1</translation>
    </message>
    <message>
        <source>Web page saved to %1</source>
        <translation>웹 페이지를 저장했습니다: %1</translation>
    </message>
    <message>
        <source>This run as a web page…</source>
        <translation>이 실행을 웹 페이지로…</translation>
    </message>
    <message>
        <source>Save all the slides in one file</source>
        <translation>모든 슬라이드를 한 파일에 저장합니다</translation>
    </message>
    <message>
        <source>Save this run, or on the Lecture page the whole lecture, as an interactive web page</source>
        <translation>이 실행을 단계별로 볼 수 있는 웹 페이지로 저장합니다. ‘강의’ 화면에서는 강의 전체를 저장합니다</translation>
    </message>
    <message>
        <source>Lectures and runs (*.retrylab *.html)</source>
        <translation>강의와 실행 기록 (*.retrylab *.html)</translation>
    </message>
    <message>
        <source>Cancelled. No file was changed.</source>
        <translation>취소했습니다. 바뀐 파일은 없습니다.</translation>
    </message>
    <message>
        <source>Opening…</source>
        <translation>여는 중…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>저장하는 중…</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>내보내는 중…</translation>
    </message>
</context>
<context>
    <name>retrylab::RunSlider</name>
    <message>
        <source>Rewind</source>
        <translation>되감기</translation>
    </message>
    <message>
        <source>Rewind all panels to any point in the run</source>
        <translation>모든 패널을 실행의 원하는 시점으로 되감습니다</translation>
    </message>
</context>
<context>
    <name>retrylab::SafetyColumn</name>
    <message>
        <source>%1 for %2</source>
        <translation>%2 모드는 %1</translation>
    </message>
    <message>
        <source>The cheapest safe level: %1.</source>
        <translation>비용이 가장 적은 안전한 수준: %1.</translation>
    </message>
    <message>
        <source>Measured %1 of %2 settings.</source>
        <translation>설정 %2가지 중 %1가지를 측정했습니다.</translation>
    </message>
    <message>
        <source>The median time of COMMIT on the disk that holds %1.</source>
        <translation>COMMIT 시간의 중앙값입니다. 측정한 디스크: %1.</translation>
    </message>
    <message>
        <source>Click a cell to see its worst cut. A killed process loses no commit at any setting.</source>
        <translation>칸을 클릭하면 최악의 차단 시점을 볼 수 있습니다. 프로세스만 강제 종료될 때는 어느 설정에서도 커밋이 유실되지 않습니다.</translation>
    </message>
    <message>
        <source>Hide TRUNCATE and PERSIST</source>
        <translation>TRUNCATE와 PERSIST 숨기기</translation>
    </message>
    <message>
        <source>TRUNCATE and PERSIST</source>
        <translation>TRUNCATE와 PERSIST</translation>
    </message>
    <message>
        <source>Stop measuring</source>
        <translation>측정 중지</translation>
    </message>
    <message>
        <source>Measure the cost on this disk</source>
        <translation>이 디스크에서 비용 측정</translation>
    </message>
    <message>
        <source>Time real commits with every setting. The disk should be idle.</source>
        <translation>모든 설정에서 실제 커밋 시간을 잽니다. 디스크를 쓰는 다른 작업이 없어야 합니다.</translation>
    </message>
    <message>
        <source>What the simulation assumes</source>
        <translation>시뮬레이션의 가정</translation>
    </message>
    <message>
        <source>Two more journal modes, which clear the journal instead of deleting it</source>
        <translation>저널을 삭제하는 대신 비우는 두 가지 저널 모드입니다</translation>
    </message>
    <message>
        <source>Open the disk model in the manual</source>
        <translation>설명서에서 디스크 모델을 엽니다</translation>
    </message>
    <message>
        <source>Times vary between runs, so the number of fsyncs is the better guide.</source>
        <translation>시간은 잴 때마다 달라지므로 fsync 횟수를 기준으로 삼는 편이 낫습니다.</translation>
    </message>
    <message>
        <source>The worst outcome of any cut, and the fsyncs per commit. The job and its record are in one COMMIT.</source>
        <translation>모든 차단 시점 중 최악의 결과와 커밋당 fsync 횟수입니다. 작업과 완료 기록은 단일 COMMIT으로 저장합니다.</translation>
    </message>
    <message>
        <source>Which setting is safe on Linux?</source>
        <translation>Linux에서는 어느 설정이 안전할까요?</translation>
    </message>
</context>
<context>
    <name>retrylab::SaveBeforeClosing</name>
    <message>
        <source>Discard the grades?</source>
        <translation>채점 결과를 버릴까요?</translation>
    </message>
    <message>
        <source>Some grades or comments could not be saved. If you close this window, they may be lost.</source>
        <translation>일부 채점 결과나 의견을 저장하지 못했습니다. 이 창을 닫으면 사라질 수 있습니다.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>버리기</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
</context>
<context>
    <name>retrylab::SavedRunBar</name>
    <message>
        <source>Choose one to view it</source>
        <translation>볼 실행을 고르세요</translation>
    </message>
    <message>
        <source>Saved run</source>
        <translation>저장한 실행</translation>
    </message>
    <message>
        <source>Saved runs</source>
        <translation>저장한 실행</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>나란히 보기</translation>
    </message>
    <message>
        <source>Compare this run with another one of the file, and find the first difference</source>
        <translation>이 실행을 파일의 다른 실행과 비교해 처음 달라지는 곳을 찾습니다</translation>
    </message>
    <message>
        <source>Edit as a lecture</source>
        <translation>강의로 편집</translation>
    </message>
    <message>
        <source>Open the file on the Lecture page, with a slide for each run</source>
        <translation>실행마다 슬라이드를 하나씩 만들어 ‘강의’ 화면에서 엽니다</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>닫기</translation>
    </message>
    <message>
        <source>Close the file and restore your settings</source>
        <translation>파일을 닫고 내 설정으로 돌아갑니다</translation>
    </message>
</context>
<context>
    <name>retrylab::ScenarioController</name>
    <message>
        <source>Saved run</source>
        <translation>저장한 실행</translation>
    </message>
</context>
<context>
    <name>retrylab::ScenarioMenu</name>
    <message>
        <source>Restore my settings</source>
        <translation>원래 설정 복원</translation>
    </message>
    <message>
        <source>Present the supplied lecture</source>
        <translation>기본 제공 강의 발표</translation>
    </message>
</context>
<context>
    <name>retrylab::ServiceBar</name>
    <message>
        <source>Run relay</source>
        <translation>전달 실행</translation>
    </message>
    <message>
        <source>Run one pass of relay() in a new process</source>
        <translation>새 프로세스에서 relay()를 한 차례 실행합니다</translation>
    </message>
    <message>
        <source>Step relay</source>
        <translation>전달 단계 실행</translation>
    </message>
    <message>
        <source>Start a pass of relay() and pause it before each statement</source>
        <translation>relay()를 시작하고 문장마다 그 앞에서 멈춥니다</translation>
    </message>
    <message>
        <source>How the service treats the next calls. A call that gets no reply raises services.Timeout.</source>
        <translation>서비스가 다음 호출을 어떻게 처리할지 정합니다. 응답이 없는 호출에서는 services.Timeout이 발생합니다.</translation>
    </message>
    <message>
        <source>works</source>
        <translation>정상</translation>
    </message>
    <message>
        <source>loses the next reply</source>
        <translation>다음 응답 유실</translation>
    </message>
    <message>
        <source>down</source>
        <translation>중단됨</translation>
    </message>
</context>
<context>
    <name>retrylab::SettingsGrid</name>
    <message>
        <source>durable</source>
        <translation>지속성 보장</translation>
    </message>
    <message>
        <source>can lose a commit</source>
        <translation>커밋 유실 가능</translation>
    </message>
    <message>
        <source>can corrupt</source>
        <translation>손상 가능</translation>
    </message>
    <message>
        <source>1 fsync</source>
        <translation>fsync 1번</translation>
    </message>
    <message>
        <source>%1 fsyncs</source>
        <translation>fsync %1번</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>The worst outcome of each setting</source>
        <translation>설정별 최악의 결과</translation>
    </message>
    <message>
        <source>The worst outcome of a simulated power cut at any point, and the fsyncs of one commit.</source>
        <translation>모든 시점의 전원 차단을 시뮬레이션한 최악의 결과와 커밋 한 번의 fsync 횟수입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::SettingsNotice</name>
    <message>
        <source>crash %1</source>
        <translation>장애: %1</translation>
    </message>
    <message>
        <source>Using temporary settings from “%1”.</source>
        <translation>‘%1’의 설정을 임시로 사용 중입니다.</translation>
    </message>
    <message>
        <source>Restore the previous settings</source>
        <translation>이전 설정 복원</translation>
    </message>
    <message>
        <source>Restore my settings</source>
        <translation>원래 설정 복원</translation>
    </message>
    <message>
        <source>Restore all your previous settings</source>
        <translation>모든 설정을 이전 값으로 복원합니다</translation>
    </message>
    <message>
        <source>Also set: %1</source>
        <translation>함께 설정됨: %1</translation>
    </message>
    <message>
        <source>Clear the order</source>
        <translation>순서 지우기</translation>
    </message>
    <message>
        <source>Schedule: %1</source>
        <translation>실행 순서: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::SetupColumn</name>
    <message>
        <source>The level matters in a power cut. A kill has the same result at every level.</source>
        <translation>전원 차단에서만 차이가 납니다. 강제 종료의 결과는 모든 수준에서 같습니다.</translation>
    </message>
    <message>
        <source>Fewer settings</source>
        <translation>추가 설정 닫기</translation>
    </message>
    <message>
        <source>More settings</source>
        <translation>추가 설정</translation>
    </message>
    <message>
        <source>More settings (%1 changed)</source>
        <translation>추가 설정(%1개 변경됨)</translation>
    </message>
    <message>
        <source>The journal mode, a kill inside a step, the request, retries and services</source>
        <translation>저널 모드, 단계 도중의 종료, 요청, 재시도, 서비스</translation>
    </message>
    <message>
        <source>Changed settings:</source>
        <translation>변경된 설정:</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>클라이언트</translation>
    </message>
    <message>
        <source>Number of clients</source>
        <translation>클라이언트 수</translation>
    </message>
    <message>
        <source>How many programs send requests. They retry if no reply arrives.</source>
        <translation>요청을 보내는 프로그램의 수입니다. 응답이 없으면 재시도합니다.</translation>
    </message>
    <message>
        <source>What the clients send</source>
        <translation>클라이언트가 보내는 요청</translation>
    </message>
    <message>
        <source>One each</source>
        <translation>하나씩</translation>
    </message>
    <message>
        <source>Each client sends an order with its own ID and payload</source>
        <translation>클라이언트마다 ID와 payload가 다른 주문을 보냅니다</translation>
    </message>
    <message>
        <source>Race</source>
        <translation>경쟁</translation>
    </message>
    <message>
        <source>All clients send one request at once. Each gets its own worker, up to %1.</source>
        <translation>모든 클라이언트가 같은 요청을 동시에 보냅니다. 최대 %1개까지 각자 다른 worker가 처리합니다.</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>트래픽</translation>
    </message>
    <message>
        <source>Each client sends its next order when it has finished the last one, until you click Stop</source>
        <translation>중지를 누를 때까지, 각 클라이언트가 주문 하나를 마치면 다음 주문을 보냅니다</translation>
    </message>
    <message>
        <source>Server design</source>
        <translation>서버 설계</translation>
    </message>
    <message>
        <source>PRAGMA synchronous: how thoroughly SQLite waits for a commit to reach the disk</source>
        <translation>PRAGMA synchronous: 커밋이 디스크에 기록될 때까지 SQLite가 얼마나 철저히 기다릴지 정합니다</translation>
    </message>
    <message>
        <source>Compare the levels</source>
        <translation>수준 비교</translation>
    </message>
    <message>
        <source>Show the verdict at every kill point, for a kill and for a power cut at each synchronous level</source>
        <translation>강제 종료와 synchronous 수준별 전원 차단의 판정을 모든 종료 지점에 대해 보여 줍니다</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>초기화</translation>
    </message>
    <message>
        <source>Reset the settings under More settings to their defaults</source>
        <translation>추가 설정을 기본값으로 되돌립니다</translation>
    </message>
    <message>
        <source>A commit appends pages to a log, the WAL. The level sets its fsyncs.</source>
        <translation>커밋은 페이지를 로그(WAL)에 덧붙입니다. fsync 시점은 수준이 정합니다.</translation>
    </message>
    <message>
        <source>A commit first saves the old pages in a journal. The level sets its fsyncs.</source>
        <translation>커밋은 먼저 이전 페이지를 저널에 저장합니다. fsync 시점은 수준이 정합니다.</translation>
    </message>
    <message>
        <source>A commit saves the old pages in a journal, writes the database, and deletes the journal</source>
        <translation>커밋할 때 이전 페이지를 저널에 저장하고, 데이터베이스에 쓴 다음, 저널을 삭제합니다</translation>
    </message>
    <message>
        <source>A commit appends the new pages to a write-ahead log</source>
        <translation>커밋할 때 새 페이지를 미리 쓰기 로그(WAL)에 덧붙입니다</translation>
    </message>
    <message>
        <source>Predict all points first</source>
        <translation>모든 지점을 먼저 예측하세요</translation>
    </message>
    <message>
        <source>The level matters in a power cut, not for a lost reply.</source>
        <translation>전원 차단에서만 차이가 납니다. 응답 유실과는 관계없습니다.</translation>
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
    <message>
        <source>The search did not finish, so this table may omit failures.</source>
        <translation>탐색이 끝나지 않았으므로 이 표에 없는 실패가 있을 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::SideBySide</name>
    <message>
        <source>Return to viewing one run at a time</source>
        <translation>실행을 하나씩 보는 화면으로 돌아갑니다</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>돌아가기</translation>
    </message>
</context>
<context>
    <name>retrylab::SlideColumn</name>
    <message>
        <source>The lecture has no slides. Add one below the list, or finish a run in the Lab and click “Add to lecture”.</source>
        <translation>슬라이드가 없습니다. 목록 아래에서 추가하거나, 실험실에서 실행을 마치고 ‘강의에 추가’를 누르세요.</translation>
    </message>
    <message>
        <source>Recording the commit for the picture…</source>
        <translation>그림에 쓸 커밋을 기록하는 중…</translation>
    </message>
    <message>
        <source>The designs are still being tested, and the table fills in.</source>
        <translation>설계를 테스트하는 중입니다. 결과가 나오는 대로 표가 채워집니다.</translation>
    </message>
    <message>
        <source>The trace is too long for one slide. This is page %1 of %2.</source>
        <translation>트레이스가 길어 여러 장으로 나뉩니다. 지금은 %1/%2쪽입니다.</translation>
    </message>
    <message>
        <source>The slide as it is exported.</source>
        <translation>내보낸 파일에 나오는 모습입니다.</translation>
    </message>
    <message>
        <source>Side of the slide</source>
        <translation>슬라이드의 면</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>질문</translation>
    </message>
    <message>
        <source>What the class sees before the run</source>
        <translation>실행 전에 학생이 보는 화면</translation>
    </message>
    <message>
        <source>What the class sees after the run</source>
        <translation>실행 후에 학생이 보는 화면</translation>
    </message>
    <message>
        <source>Show the next page</source>
        <translation>다음 장 보기</translation>
    </message>
    <message>
        <source>Change its run in the Lab</source>
        <translation>실험실에서 실행 바꾸기</translation>
    </message>
    <message>
        <source>Open this run in the Lab, where you can replace it with another one</source>
        <translation>이 실행을 실험실에서 엽니다. 거기서 다른 실행으로 바꿀 수 있습니다</translation>
    </message>
    <message>
        <source>Answer</source>
        <comment>side of a slide</comment>
        <translation>정답</translation>
    </message>
    <message>
        <source>The slide as it is exported. In a presentation, each Page Down plays its run to the next key moment.</source>
        <translation>내보낸 파일에 나오는 모습입니다. 발표할 때는 Page Down을 누를 때마다 다음 주요 시점까지 실행됩니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::SlideFields</name>
    <message>
        <source>One or two sentences that do not give the answer away</source>
        <translation>정답이 드러나지 않는 한두 문장</translation>
    </message>
    <message>
        <source>A line that starts with “- ” gets a bullet</source>
        <translation>‘- ’로 시작하는 줄에는 글머리 기호가 붙습니다</translation>
    </message>
    <message>
        <source>The lesson in a few words</source>
        <translation>배울 점을 몇 마디로</translation>
    </message>
    <message>
        <source>If this is empty, the slide states the run’s result</source>
        <translation>비워 두면 실행 결과가 나옵니다</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>상황 설명</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>본문</translation>
    </message>
    <message>
        <source>The class sees this below the title</source>
        <translation>제목 아래에 표시됩니다</translation>
    </message>
    <message>
        <source>Run it again on the lab file, instead of replaying its recording</source>
        <translation>기록을 재생하지 않고 실험 파일에서 다시 실행합니다</translation>
    </message>
    <message>
        <source>This run depends on earlier rows or on manual actions, so it can only be replayed</source>
        <translation>이전 행이나 수동 조작에 의존하는 실행이라 재생만 할 수 있습니다</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>제목</translation>
    </message>
    <message>
        <source>The class sees this from the start</source>
        <translation>처음부터 학생들에게 보입니다</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>질문</translation>
    </message>
    <message>
        <source>What the class predicts. The options and the right answer come from the run.</source>
        <translation>학생이 예측할 내용입니다. 선택지와 정답은 실행에서 나옵니다.</translation>
    </message>
    <message>
        <source>Wording of the question</source>
        <translation>질문 문구</translation>
    </message>
    <message>
        <source>Ask the same question in your own words</source>
        <translation>같은 질문을 원하는 표현으로 바꿉니다</translation>
    </message>
    <message>
        <source>When to ask</source>
        <translation>묻는 시점</translation>
    </message>
    <message>
        <source>If this moment would show the answer, the question is asked earlier</source>
        <translation>이 시점에 정답이 드러나면 그보다 앞서 묻습니다</translation>
    </message>
    <message>
        <source>Title of the answer</source>
        <translation>정답 제목</translation>
    </message>
    <message>
        <source>This replaces the title when the run has ended</source>
        <translation>실행이 끝나면 제목 자리에 표시됩니다</translation>
    </message>
    <message>
        <source>Conclusion</source>
        <translation>결론</translation>
    </message>
    <message>
        <source>This replaces “What happens” when the run has ended</source>
        <translation>실행이 끝나면 ‘상황 설명’ 자리에 표시됩니다</translation>
    </message>
    <message>
        <source>Picture</source>
        <translation>그림</translation>
    </message>
    <message>
        <source>What the class sees of the run</source>
        <translation>실행에서 학생에게 보여 줄 부분</translation>
    </message>
    <message>
        <source>Compare with</source>
        <translation>비교할 실행</translation>
    </message>
    <message>
        <source>The answer shows that run beside this one</source>
        <translation>정답 화면에 두 실행을 나란히 보여 줍니다</translation>
    </message>
    <message>
        <source>Show the answer’s texts</source>
        <translation>정답 제목과 결론 보기</translation>
    </message>
    <message>
        <source>Run it live when presenting</source>
        <translation>발표할 때 실제로 실행</translation>
    </message>
    <message>
        <source>Optional slide</source>
        <translation>생략 가능한 슬라이드</translation>
    </message>
    <message>
        <source>A presentation can skip the optional slides when time is short</source>
        <translation>발표 시간이 부족하면 건너뛸 수 있습니다</translation>
    </message>
    <message>
        <source>Slides show only the first %L1 characters.</source>
        <translation>슬라이드에는 처음 %L1자만 나옵니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::SlideList</name>
    <message>
        <source>%1 (comparison)</source>
        <translation>%1 (비교)</translation>
    </message>
    <message>
        <source>%1 (selected request)</source>
        <translation>%1 (선택한 요청)</translation>
    </message>
    <message>
        <source>Slides</source>
        <translation>슬라이드</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>위로 이동</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>아래로 이동</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>삭제</translation>
    </message>
    <message>
        <source>Remove the selected slides (Delete)</source>
        <translation>선택한 슬라이드를 삭제합니다 (Delete)</translation>
    </message>
    <message>
        <source>The slides of the lecture. Drag one to move it, or press Alt+Up or Alt+Down.</source>
        <translation>강의의 슬라이드 목록입니다. 끌어서 옮기거나 Alt+Up, Alt+Down을 누르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::SlidePreview</name>
    <message>
        <source>Preview of the slide</source>
        <translation>슬라이드 미리 보기</translation>
    </message>
</context>
<context>
    <name>retrylab::SolutionDialog</name>
    <message>
        <source>Model solution</source>
        <translation>모범 답안</translation>
    </message>
    <message>
        <source>Your code</source>
        <translation>내 코드</translation>
    </message>
    <message>
        <source>Model solution, up to this stage only</source>
        <translation>이 단계까지의 모범 답안</translation>
    </message>
</context>
<context>
    <name>retrylab::SourcePane</name>
    <message>
        <source>The file was changed here and in another editor at the same time. The text below was saved, and the other was kept as a version.</source>
        <translation>이곳과 다른 편집기에서 파일을 동시에 고쳤습니다. 아래 코드를 저장했고, 다른 편집기의 코드는 이전 버전으로 보관했습니다.</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>이전 버전</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>저장 안 됨</translation>
    </message>
    <message>
        <source>saved</source>
        <translation>저장됨</translation>
    </message>
    <message>
        <source>saving…</source>
        <translation>저장 중…</translation>
    </message>
    <message>
        <source>To leave the editor, press Esc and then Tab.</source>
        <translation>편집기에서 나가려면 Esc를 누른 뒤 Tab을 누르세요.</translation>
    </message>
    <message>
        <source>Changes that you save in any editor appear here. The file is %1</source>
        <translation>어느 편집기에서 저장하든 여기에 반영됩니다. 파일 위치: %1</translation>
    </message>
    <message>
        <source>No text editor was found. Open this file in your editor: %1</source>
        <translation>텍스트 편집기를 찾지 못했습니다. 편집기에서 이 파일을 직접 여세요: %1</translation>
    </message>
    <message>
        <source>Copy path</source>
        <translation>경로 복사</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>스키마</translation>
    </message>
    <message>
        <source>Show the SQL that creates the tables</source>
        <translation>테이블을 만드는 SQL을 표시합니다</translation>
    </message>
    <message>
        <source>View or restore an earlier version of this file</source>
        <translation>이 파일의 이전 버전을 보거나 복원합니다</translation>
    </message>
    <message>
        <source>Open in my editor</source>
        <translation>내 편집기로 열기</translation>
    </message>
    <message>
        <source>Open this file in a text editor, or copy its path</source>
        <translation>이 파일을 텍스트 편집기로 열거나 경로를 복사합니다</translation>
    </message>
    <message>
        <source>Source code</source>
        <translation>소스 코드</translation>
    </message>
</context>
<context>
    <name>retrylab::SpeedMenu</name>
    <message>
        <source>step by step</source>
        <translation>한 단계씩</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>제한 없음</translation>
    </message>
    <message>
        <source>slow motion</source>
        <translation>느리게</translation>
    </message>
    <message>
        <source>%1 s/step</source>
        <translation>%1초/단계</translation>
    </message>
    <message>
        <source>%1 steps/s</source>
        <translation>%1단계/초</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>속도</translation>
    </message>
    <message>
        <source>≤ %1/s</source>
        <translation>≤ %1/초</translation>
    </message>
    <message>
        <source>Run speed, from step by step to unlimited. Traffic and runs with many clients have faster choices.</source>
        <translation>실행 속도입니다. 한 단계씩부터 무제한까지 고를 수 있습니다. 트래픽이나 클라이언트가 많은 실행에서는 선택지가 더 빨라집니다.</translation>
    </message>
    <message>
        <source>Count file operations as steps</source>
        <translation>파일 연산도 한 단계로 진행</translation>
    </message>
</context>
<context>
    <name>retrylab::StageBar</name>
    <message>
        <source>%1: failed</source>
        <translation>%1: 실패</translation>
    </message>
    <message>
        <source>%1: passed</source>
        <translation>%1: 통과</translation>
    </message>
    <message>
        <source>%1: passed by earlier code</source>
        <translation>%1: 이전 코드로 통과</translation>
    </message>
    <message>
        <source>An earlier version passed this stage. Your hand-in keeps the version that passed the most stages.</source>
        <translation>이전 버전이 이 단계를 통과했습니다. 제출물에는 가장 많은 단계를 통과한 버전이 들어갑니다.</translation>
    </message>
    <message>
        <source>○ passed by an earlier version</source>
        <translation>○ 이전 버전으로 통과</translation>
    </message>
    <message>
        <source>△ passed, with warnings</source>
        <translation>△ 통과했지만 경고 있음</translation>
    </message>
</context>
<context>
    <name>retrylab::StepDiagram</name>
    <message>
        <source>Steps and kill point</source>
        <translation>단계와 종료 지점</translation>
    </message>
    <message>
        <source>The steps in one box commit atomically: all of their changes are stored, or none.</source>
        <translation>한 상자 안의 단계는 원자적으로 커밋되므로, 변경 내용이 모두 저장되거나 하나도 저장되지 않습니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::StepEditor</name>
    <message>
        <source>Move up (Ctrl+Up)</source>
        <translation>위로 옮기기 (Ctrl+↑)</translation>
    </message>
    <message>
        <source>Move down (Ctrl+Down)</source>
        <translation>아래로 옮기기 (Ctrl+↓)</translation>
    </message>
    <message>
        <source>Remove (Delete)</source>
        <translation>삭제 (Delete)</translation>
    </message>
    <message>
        <source>%1 of %2: %3</source>
        <translation>%1/%2단계: %3</translation>
    </message>
    <message>
        <source>Steps of the design</source>
        <translation>설계의 단계</translation>
    </message>
    <message>
        <source>The steps that a worker follows to handle a request. Each box is one commit. Drag a step to move it. The arrow keys select a step, Ctrl+Up and Ctrl+Down move it, and Delete removes it.</source>
        <translation>worker가 요청을 처리하는 단계입니다. 상자 하나가 커밋 하나입니다. 단계는 끌어서 옮깁니다. 화살표 키로 선택하고, Ctrl+↑와 Ctrl+↓로 옮기고, Delete로 삭제합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::StepGuide</name>
    <message>
        <source>The server’s steps</source>
        <translation>서버의 단계</translation>
    </message>
    <message>
        <source>The relay’s steps</source>
        <translation>전달 프로세스의 단계</translation>
    </message>
    <message>
        <source>The requests table has no primary key.</source>
        <translation>requests 테이블에 기본 키가 없습니다.</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>스키마</translation>
    </message>
    <message>
        <source>Schema and SQL</source>
        <translation>스키마와 SQL</translation>
    </message>
    <message>
        <source>The tables of this experiment, and the SQL that each step executes. Names such as :rid are parameters.</source>
        <translation>이 실험의 테이블과 각 단계가 실행하는 SQL입니다. :rid 같은 이름은 매개변수입니다.</translation>
    </message>
    <message>
        <source>The steps of the server that handles the retry</source>
        <translation>재시도를 처리하는 서버의 단계</translation>
    </message>
</context>
<context>
    <name>retrylab::SubjectPanel</name>
    <message>
        <source>The state of the value or lease at this point in the run.</source>
        <translation>실행의 이 시점에서 값 또는 임대의 상태입니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::SubmissionView</name>
    <message>
        <source>Result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>No check failed.</source>
        <translation>실패한 검사가 없습니다.</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>규칙</translation>
    </message>
    <message>
        <source>Enter your review again</source>
        <translation>검토 내용을 다시 입력하세요</translation>
    </message>
    <message>
        <source>Score: %1</source>
        <translation>점수: %1</translation>
    </message>
    <message>
        <source>Not applied: your review of a different submission by this student</source>
        <translation>이전 제출물의 검토 내용(반영 안 됨)</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>No readable files.</source>
        <translation>읽을 수 있는 파일이 없습니다.</translation>
    </message>
    <message>
        <source>Details of the selected student</source>
        <translation>선택한 학생의 상세 결과</translation>
    </message>
    <message>
        <source>The student’s code</source>
        <translation>학생의 코드</translation>
    </message>
    <message>
        <source>The shortest failing run</source>
        <translation>가장 짧은 실패 사례</translation>
    </message>
    <message>
        <source>Full report</source>
        <translation>전체 보고서</translation>
    </message>
    <message>
        <source>Grade again to see the trace…</source>
        <translation>다시 채점해 트레이스 보기…</translation>
    </message>
    <message>
        <source>Saved results have no trace. This runs only this program, and keeps your score and comment.</source>
        <translation>저장된 결과에는 트레이스가 없습니다. 이 프로그램만 다시 실행하며, 입력한 점수와 의견은 유지됩니다.</translation>
    </message>
    <message>
        <source>cited in the report</source>
        <translation>보고서가 지적한 줄</translation>
    </message>
</context>
<context>
    <name>retrylab::TableColumn</name>
    <message>
        <source>Delete records</source>
        <translation>완료 기록 삭제</translation>
    </message>
    <message>
        <source>Delete all completion records, as if their retention period had ended</source>
        <translation>보관 기간이 끝난 것처럼 완료 기록을 모두 삭제합니다</translation>
    </message>
    <message>
        <source>Saved run</source>
        <translation>저장한 실행</translation>
    </message>
    <message>
        <source>Copy of %1</source>
        <translation>%1의 사본</translation>
    </message>
    <message>
        <source>recorded rows</source>
        <translation>기록된 행</translation>
    </message>
    <message>
        <source>at an earlier point</source>
        <translation>이전 시점</translation>
    </message>
    <message>
        <source>temporary</source>
        <translation>임시 파일</translation>
    </message>
    <message>
        <source>live, on disk</source>
        <translation>디스크, 실시간</translation>
    </message>
</context>
<context>
    <name>retrylab::TablePanel</name>
    <message>
        <source>rows: %1</source>
        <translation>%1행</translation>
    </message>
    <message>
        <source>no rows</source>
        <translation>행 없음</translation>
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
        <source>last %1 of %2 rows</source>
        <translation>%2행 중 마지막 %1행</translation>
    </message>
    <message>
        <source>For a large table, only the last %1 rows and the rows you view are loaded, so memory use stays bounded while another program keeps writing. The count includes all rows.</source>
        <translation>테이블이 크면 마지막 %1행과 보고 있는 행만 불러오므로, 다른 프로그램이 계속 써도 메모리 사용량이 일정 수준을 넘지 않습니다. 행 수에는 모든 행이 포함됩니다.</translation>
    </message>
    <message>
        <source>The outbox table in the lab file: messages for the relay to send</source>
        <translation>실험 파일의 outbox 테이블: 전달 프로세스가 보낼 메시지</translation>
    </message>
    <message>
        <source>The email service’s table: emails sent</source>
        <translation>메일 서비스의 테이블: 발송된 메일</translation>
    </message>
    <message>
        <source>The payment service’s table: charges made</source>
        <translation>결제 서비스의 테이블: 결제 내역</translation>
    </message>
    <message>
        <source>The cache: keys stored until it restarts</source>
        <translation>캐시: 재시작할 때까지 유지되는 키</translation>
    </message>
    <message>
        <source>%1, outlined: %2</source>
        <translation>%1, 강조 %2행</translation>
    </message>
    <message>
        <source>%1, shown: %2</source>
        <translation>%1 중 %2행 표시</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>모두 보기</translation>
    </message>
    <message>
        <source>Only the rows of the selected request are shown</source>
        <translation>선택한 요청의 행만 표시하고 있습니다</translation>
    </message>
    <message>
        <source>The jobs table: the work that the server did, ideally one row per request</source>
        <translation>jobs 테이블: 서버가 수행한 작업으로, 요청마다 한 행이어야 합니다</translation>
    </message>
    <message>
        <source>The requests table: a record of each completed request, by which the server recognises a retry</source>
        <translation>requests 테이블: 요청별 완료 기록으로, 서버는 이것으로 재시도를 알아봅니다</translation>
    </message>
    <message>
        <source>Dashed rows are uncommitted and are discarded if their worker crashes.</source>
        <translation>점선으로 표시된 행은 아직 커밋되지 않았으며, worker가 비정상 종료되면 버려집니다.</translation>
    </message>
    <message>
        <source>first %1 of %2 rows</source>
        <translation>%2행 중 처음 %1행</translation>
    </message>
    <message>
        <source>The %1 table</source>
        <translation>%1 테이블</translation>
    </message>
    <message>
        <source>Each row is a job that was done.</source>
        <translation>처리한 작업마다 한 행</translation>
    </message>
    <message>
        <source>Each row records a handled request ID.</source>
        <translation>처리한 요청 번호마다 한 행</translation>
    </message>
    <message>
        <source>Each row is a message to send.</source>
        <translation>보낼 메시지마다 한 행</translation>
    </message>
    <message>
        <source>Each row is an email that was sent.</source>
        <translation>발송한 메일마다 한 행</translation>
    </message>
    <message>
        <source>Each row is a payment that was taken.</source>
        <translation>처리된 결제마다 한 행</translation>
    </message>
    <message>
        <source>Each row is a cached request ID.</source>
        <translation>캐시된 요청 번호마다 한 행</translation>
    </message>
    <message>
        <source>(external)</source>
        <translation>(외부)</translation>
    </message>
    <message>
        <source>These rows belong to external services. Neither a rollback nor a power cut undoes them.</source>
        <translation>외부 서비스의 행입니다. 롤백이나 전원 차단으로도 취소되지 않습니다.</translation>
    </message>
    <message>
        <source>(external, deduplicates)</source>
        <translation>(외부, 중복 제거)</translation>
    </message>
    <message>
        <source>%1, uncommitted: %2</source>
        <translation>%1, 커밋 전: %2</translation>
    </message>
    <message>
        <source>not written by this design</source>
        <translation>이 설계는 기록하지 않음</translation>
    </message>
</context>
<context>
    <name>retrylab::TargetButton</name>
    <message>
        <source>At any kill point</source>
        <translation>모든 종료 지점에서</translation>
    </message>
    <message>
        <source>%1, anywhere</source>
        <translation>%1, 모든 지점</translation>
    </message>
    <message>
        <source>Only %1…</source>
        <translation>%1만…</translation>
    </message>
    <message>
        <source>Only one, by its number…</source>
        <translation>번호로 하나만…</translation>
    </message>
    <message>
        <source>Choose a target</source>
        <translation>대상 선택</translation>
    </message>
    <message>
        <source>Aim at this pass of the relay:</source>
        <translation>대상으로 삼을 전달 회차:</translation>
    </message>
    <message>
        <source>Aim at the first attempt of this request, in sending order:</source>
        <translation>첫 시도를 대상으로 삼을 요청(보낸 순서):</translation>
    </message>
    <message>
        <source>Target: %1</source>
        <translation>대상: %1</translation>
    </message>
    <message>
        <source>The power is cut once, when a target reaches the kill point.</source>
        <translation>대상이 종료 지점에 도달하면 한 번만 전원을 차단합니다.</translation>
    </message>
    <message>
        <source>A target is killed if it reaches the kill point.</source>
        <translation>대상이 종료 지점에 도달하면 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>A target’s reply is lost.</source>
        <translation>대상의 응답이 유실됩니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::TaskView</name>
    <message>
        <source>Hint %1 of %2.</source>
        <translation>힌트 %1/%2.</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>과제</translation>
    </message>
    <message>
        <source>Enter the command that starts your program, in any language. It is invoked as `COMMAND FILE SCOPE RID PAYLOAD`, once for each request.</source>
        <translation>프로그램을 실행하는 명령을 입력하세요. 언어는 상관없습니다. 프로그램은 요청마다 한 번씩 `COMMAND FILE SCOPE RID PAYLOAD` 형태로 호출됩니다.</translation>
    </message>
    <message>
        <source>It must use `FILE`, a new SQLite database with the tables `jobs` and `requests`, and print `NEW n`, `REPLAY n` or `PAYLOAD_CONFLICT`.</source>
        <translation>`FILE`은 `jobs`와 `requests` 테이블이 있는 새 SQLite 데이터베이스입니다. 이 파일을 사용하고 `NEW n`, `REPLAY n`, `PAYLOAD_CONFLICT` 중 하나를 출력해야 합니다.</translation>
    </message>
    <message>
        <source>A Python file may instead define `submit(path, scope, rid, payload)`. For Python, the tab “Try it” appears, where you can send, kill and step requests by hand.</source>
        <translation>Python 파일은 `submit(path, scope, rid, payload)`만 정의해도 됩니다. Python 파일을 열면 ‘직접 실행’ 탭에서 요청을 보내고, 강제 종료하고, 한 문장씩 실행할 수 있습니다.</translation>
    </message>
    <message>
        <source>Collapse the rules</source>
        <translation>규칙 접기</translation>
    </message>
    <message>
        <source>Show all rules in full</source>
        <translation>모든 규칙 펼치기</translation>
    </message>
    <message>
        <source>Press F5 to see which rule to work on next.</source>
        <translation>다음에 해결할 규칙을 보려면 F5를 누르세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::TimelineView</name>
    <message>
        <source>Before the run.</source>
        <translation>실행하기 전입니다.</translation>
    </message>
    <message>
        <source>Lab time: %1</source>
        <translation>실험 시계: %1</translation>
    </message>
    <message>
        <source>Before the first row.</source>
        <translation>첫 행 이전입니다.</translation>
    </message>
    <message>
        <source>Process ID: %1</source>
        <translation>프로세스 ID: %1</translation>
    </message>
    <message>
        <source>Cause of exit: %1</source>
        <translation>종료 원인: %1</translation>
    </message>
</context>
<context>
    <name>retrylab::TraceColumn</name>
    <message>
        <source>Views of the run</source>
        <translation>실행 보기 방식</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>트레이스</translation>
    </message>
    <message>
        <source>The messages and steps of the run, in order from top to bottom</source>
        <translation>실행의 메시지와 단계를 위에서 아래로 순서대로 보여 줍니다</translation>
    </message>
    <message>
        <source>Levels</source>
        <translation>수준</translation>
    </message>
    <message>
        <source>Show the verdict at every kill point, for a kill and for a power cut at each synchronous level</source>
        <translation>강제 종료와 synchronous 수준별 전원 차단의 판정을 모든 종료 지점에 대해 보여 줍니다</translation>
    </message>
    <message>
        <source>The levels can be compared once the outcomes have been predicted</source>
        <translation>결과를 예측한 뒤에 수준을 비교할 수 있습니다</translation>
    </message>
    <message>
        <source>Earlier runs</source>
        <translation>이전 실행</translation>
    </message>
    <message>
        <source>Choose the run that is shown beside this one</source>
        <translation>이 실행과 나란히 볼 실행을 고릅니다</translation>
    </message>
    <message>
        <source>Histogram</source>
        <translation>히스토그램</translation>
    </message>
    <message>
        <source>Show when the first attempts and the retries were sent</source>
        <translation>첫 시도와 재시도를 보낸 시각을 보여 줍니다</translation>
    </message>
    <message>
        <source>Show this run and the one before it side by side, with their first difference</source>
        <translation>이 실행과 바로 앞의 실행을 나란히 놓고 처음 달라지는 곳을 보여 줍니다</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>나란히 보기</translation>
    </message>
</context>
<context>
    <name>retrylab::TraceView</name>
    <message>
        <source>1 row above</source>
        <translation>위에 1줄</translation>
    </message>
    <message>
        <source>%L1 rows above</source>
        <translation>위에 %L1줄</translation>
    </message>
    <message>
        <source>1 row below</source>
        <translation>아래에 1줄</translation>
    </message>
    <message>
        <source>%L1 rows below</source>
        <translation>아래에 %L1줄</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>트레이스</translation>
    </message>
    <message>
        <source>Everything that happened to the request, from top to bottom. Click a row, or use Up and Down, to rewind the tables to it. Enter outlines what that attempt wrote to the tables.</source>
        <translation>요청에 일어난 모든 일을 위에서 아래로 보여 줍니다. 항목을 클릭하거나 위아래 화살표 키를 누르면 테이블을 그 시점으로 되감습니다. Enter 키를 누르면 그 시도가 쓴 테이블 행을 표시합니다.</translation>
    </message>
    <message>
        <source>explanation below ↓</source>
        <translation>아래에 설명 ↓</translation>
    </message>
</context>
<context>
    <name>retrylab::TrafficController</name>
    <message>
        <source>No comparison</source>
        <translation>비교하지 않기</translation>
    </message>
</context>
<context>
    <name>retrylab::TryPane</name>
    <message>
        <source>Editing, testing or leaving this stage kills paused processes.</source>
        <translation>코드를 고치거나 테스트하거나 이 단계를 떠나면 일시 정지된 프로세스는 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The file cannot run until it is saved.</source>
        <translation>파일이 저장되어야 실행할 수 있습니다.</translation>
    </message>
    <message>
        <source>You are viewing an earlier moment.</source>
        <translation>이전 시점을 보고 있습니다.</translation>
    </message>
    <message>
        <source>The next process will be killed before line %1.</source>
        <translation>다음 프로세스는 %1번 줄 직전에 강제 종료됩니다.</translation>
    </message>
    <message>
        <source>The tables have rows from earlier requests. To crash a first attempt, press Empty tables before Send.</source>
        <translation>테이블에 이전 요청의 행이 남아 있습니다. 첫 시도를 강제 종료하려면 ‘테이블 비우기’를 누른 뒤 보내세요.</translation>
    </message>
    <message>
        <source>Press Send, then Send again to retry. The retry is not killed.</source>
        <translation>‘보내기’를 누른 뒤 한 번 더 눌러 재시도하세요. 재시도는 강제 종료되지 않습니다.</translation>
    </message>
    <message>
        <source>kill before line %1</source>
        <translation>%1번 줄 직전에 종료 예정</translation>
    </message>
    <message>
        <source>Press Send or Run relay, whichever reaches that line.</source>
        <translation>‘보내기’와 ‘전달 실행’ 중 그 줄을 지나는 쪽을 누르세요.</translation>
    </message>
    <message>
        <source>Line %1: %2.</source>
        <translation>%1번 줄: %2.</translation>
    </message>
    <message>
        <source>killed before line %1</source>
        <translation>%1번 줄 직전에 강제 종료됨</translation>
    </message>
</context>
<context>
    <name>retrylab::TryRunView</name>
    <message>
        <source>&lt;b&gt;Retry:&lt;/b&gt; press Send twice. The tables keep their rows between requests.</source>
        <translation>&lt;b&gt;재시도:&lt;/b&gt; ‘보내기’를 두 번 누르세요. 테이블의 행은 다음 요청에도 그대로 남습니다.</translation>
    </message>
    <message>
        <source>&lt;b&gt;Crash:&lt;/b&gt; click a line number, or press F9 in the editor. The next process is killed before that line. Then send again.</source>
        <translation>&lt;b&gt;강제 종료:&lt;/b&gt; 줄 번호를 클릭하거나 편집기에서 F9를 누르세요. 다음 프로세스가 그 줄 직전에 강제 종료됩니다. 그런 다음 다시 보내세요.</translation>
    </message>
    <message>
        <source>process %1: %2</source>
        <translation>프로세스 %1: %2</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>출력</translation>
    </message>
    <message>
        <source>&lt;b&gt;Timeout:&lt;/b&gt; take the service down or let it lose a reply, and press Send.</source>
        <translation>&lt;b&gt;타임아웃:&lt;/b&gt; 서비스를 중단하거나 응답이 유실되게 한 뒤 ‘보내기’를 누르세요.</translation>
    </message>
    <message>
        <source>&lt;b&gt;Order:&lt;/b&gt; press Send. Each attempt appears with its time, which is simulated.</source>
        <translation>&lt;b&gt;주문:&lt;/b&gt; ‘보내기’를 누르세요. 시도마다 시뮬레이션 시각이 표시됩니다.</translation>
    </message>
    <message>
        <source>&lt;b&gt;Relay:&lt;/b&gt; press Run relay for one pass. You can kill it or step it, like a request.</source>
        <translation>&lt;b&gt;전달:&lt;/b&gt; ‘전달 실행’을 누르면 한 차례 전달합니다. 요청과 마찬가지로 강제 종료하거나 단계 실행할 수 있습니다.</translation>
    </message>
    <message>
        <source>&lt;b&gt;Recovery:&lt;/b&gt; press “Send and step”, and change the server between two attempts.</source>
        <translation>&lt;b&gt;복구:&lt;/b&gt; ‘보내고 단계 실행’을 누르고, 시도와 시도 사이에 서버 상태를 바꿔 보세요.</translation>
    </message>
    <message>
        <source>&lt;b&gt;Race:&lt;/b&gt; press “Send and step” twice, then step the two processes in turn.</source>
        <translation>&lt;b&gt;경쟁:&lt;/b&gt; ‘보내고 단계 실행’을 두 번 누르고, 두 프로세스를 번갈아 한 단계씩 진행하세요.</translation>
    </message>
</context>
<context>
    <name>retrylab::VersionDialog</name>
    <message>
        <source>Earlier versions</source>
        <translation>이전 버전</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>복원</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>닫기</translation>
    </message>
    <message>
        <source>Replace your code with this version. Your current code is kept as a version.</source>
        <translation>코드를 이 버전으로 바꿉니다. 지금 코드는 이전 버전으로 보관됩니다.</translation>
    </message>
    <message>
        <source>Code of the selected version</source>
        <translation>선택한 버전의 코드</translation>
    </message>
    <message>
        <source>A version is kept each time you test the code, and whenever it is replaced.</source>
        <translation>코드를 테스트하거나 다른 코드로 바꿀 때마다 버전이 보관됩니다.</translation>
    </message>
    <message>
        <source>Starter</source>
        <translation>시작 코드</translation>
    </message>
</context>
<context>
    <name>retrylab::WakeLock</name>
    <message>
        <source>Presenting</source>
        <translation>발표 중</translation>
    </message>
</context>
<context>
    <name>retrylab::WarningList</name>
    <message>
        <source>Warnings</source>
        <translation>경고</translation>
    </message>
</context>
<context>
    <name>retrylab::WhyPanel</name>
    <message>
        <source>Why</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Explains the outcome of the selected request, and its cause if one is known.</source>
        <translation>선택한 요청의 결과를 설명하고, 원인이 확인되었으면 원인도 설명합니다.</translation>
    </message>
</context>
<context>
    <name>retrylab::WorkKeeper</name>
    <message>
        <source>Your work was restored. %1 has been changed or removed since, so Save will ask for a file name.</source>
        <translation>내용을 복구했습니다. 그사이 %1 파일이 변경되거나 삭제되었으므로 저장할 때 파일 이름을 묻습니다.</translation>
    </message>
    <message>
        <source>Your work was restored.</source>
        <translation>내용을 복구했습니다.</translation>
    </message>
    <message>
        <source>Any code that it replaced is under Versions in the editor.</source>
        <translation>교체된 코드는 편집기의 ‘이전 버전’에 있습니다.</translation>
    </message>
</context>
</TS>
