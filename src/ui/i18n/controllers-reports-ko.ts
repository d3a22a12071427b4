import { koreanText } from '../../projection/narration/particles.ts';
import { partitions } from '../../projection/story/narration/names-ko.ts';
import { countText } from './controllers-en.ts';
import type { PanelStrings } from './panel-strings-en.ts';

function controllers(ids: readonly number[]): string {
  return `컨트롤러 ${ids.join(', ')}`;
}

function stillWorks(keys: readonly string[]): string {
  return keys.length === 0 ? '' : ` 쓰기에는 컨트롤러가 필요 없어 ${partitions(keys)}에는 계속 쓸 수 있습니다.`;
}

export const controllersReportsKo: PanelStrings['controllersReports'] = {
  raft: {
    idle: (id, needed, count) => ({
      headline: koreanText`컨트롤러 ${id}(이)가 액티브이고, 나머지는 그 메타데이터 로그를 가져갑니다.`,
      detail: `레코드는 과반수, 곧 투표자 ${count}대 중 아무 ${needed}대가 받으면 커밋됩니다. 가져가기만 하는 브로커는 세지 않습니다.`,
    }),
    alone: (id) => ({
      headline: koreanText`컨트롤러 ${id}(이)가 유일한 투표자여서 레코드를 혼자 커밋합니다.`,
      detail: '이 컨트롤러에 장애가 나면 돌아올 때까지 메타데이터를 바꿀 수 없습니다.',
    }),
    reduced: (have, count, missing) => ({
      headline: `컨트롤러 ${count}대 중 ${have}대는 여전히 과반수입니다.`,
      detail: `레코드는 ${controllers(missing)} 없이 커밋됩니다. ISR과 달리 투표자 집합은 줄어들지 않습니다.`,
    }),
    nonVoter: (id) => ({
      headline: koreanText`컨트롤러 ${id}(은)는 메타데이터 로그를 가져가지만 투표권이 없습니다.`,
      detail: '투표자로 추가되기 전에는 과반수를 셀 때 포함되지 않습니다.',
    }),
    lostVote: (id) => ({
      headline: koreanText`컨트롤러 ${id}(은)는 디스크가 새것이어서 투표권이 없습니다.`,
      detail: '투표자는 노드 id와 디렉터리 id의 짝입니다. 예전 디스크를 투표자에서 제거한 뒤 새 디스크를 추가하세요.',
    }),
    observer: (id, offset) => ({
      headline: koreanText`브로커 ${id}(은)는 메타데이터 로그를 오프셋 ${offset}까지 적용했습니다.`,
      detail: '브로커는 자기 오프셋 뒤의 레코드를 가져와 커밋된 것을 적용합니다.',
    }),
    uncommitted: (title, needed, count, missing) => ({
      headline:
        count === 1
          ? `‘${title}’ 레코드는 유일한 투표자가 플러시하면 커밋됩니다.`
          : `‘${title}’ 레코드는 컨트롤러 ${count}대 중 ${needed}대가 받았음이 확인되면 커밋됩니다.`,
      detail:
        needed === count
          ? '메타데이터 로그에는 ISR이 없습니다. 투표자가 세 대보다 적으면 전부가 받아야 과반수입니다.'
          : missing.length === 0
            ? '메타데이터 로그에는 ISR이 없습니다. 어느 과반수든 되므로 가장 느린 컨트롤러를 기다리지 않습니다.'
            : koreanText`메타데이터 로그에는 ISR이 없습니다. 어느 과반수든 되므로 ${controllers(missing)}(을)를 기다리지 않습니다.`,
    }),
    committed: (title, hasAllBrokers) => ({
      headline: `과반수가 받아 ‘${title}’ 레코드가 커밋되었습니다.`,
      detail: hasAllBrokers
        ? '실행 중인 브로커가 모두 가져가 적용했습니다.'
        : '브로커는 Fetch 응답으로 새 하이워터마크를 받으면 이 레코드를 적용합니다.',
    }),
    cannotFetch: (id) => ({
      headline: `스탠바이가 컨트롤러 ${id}에서 로그를 가져오지 못합니다.`,
      detail: '응답 없이 controller.quorum.fetch.timeout.ms가 지나면 저마다 선거를 시작합니다.',
    }),
    noLeader: (keys) => ({
      headline: '액티브 컨트롤러가 없습니다.',
      detail: `무작위 선거 타임아웃이 먼저 끝나는 컨트롤러가 표를 요청합니다.${stillWorks(keys)}`,
    }),
    preVote: (ids, keys) => ({
      headline: koreanText`${controllers(ids)}(이)가 사전 투표를 요청합니다.`,
      detail: `사전 투표는 에포크를 올리지 않고 선거에서 이길 수 있는지만 알아봅니다.${stillWorks(keys)}`,
    }),
    lonePreVote: (ids, leaderId) => ({
      headline: koreanText`${controllers(ids)}(이)가 사전 투표를 요청하지만 컨트롤러 ${leaderId}(이)가 액티브로 남습니다.`,
      detail: '액티브에서 로그를 가져오고 있는 컨트롤러는 사전 투표를 거부하므로 에포크가 오르지 않습니다.',
    }),
    vote: (ids, epoch) => ({
      headline: koreanText`${controllers(ids)}(이)가 에포크 ${epoch}의 표를 요청합니다.`,
      detail: '투표자는 에포크마다 한 표를, 로그가 자신보다 뒤처지지 않은 후보에게만 줍니다.',
    }),
    split: (ids, epoch) => ({
      headline: `에포크 ${epoch}의 표가 ${controllers(ids)} 사이에서 갈렸습니다.`,
      detail:
        '저마다 자신에게 투표해 아무도 과반수를 얻지 못했습니다. 한 대가 먼저 요청하도록 무작위 타임아웃 뒤에 다시 시도합니다.',
    }),
    won: (id, epoch, votes, count) => ({
      headline: koreanText`컨트롤러 ${id}(이)가 ${count}표 중 ${votes}표로 에포크 ${epoch}의 액티브가 되었습니다.`,
      detail: '메타데이터 로그를 이미 갖고 있어 불러올 것이 없습니다. 먼저 자기 에포크의 레코드 하나를 커밋합니다.',
    }),
    noMajority: (needed, count, keys) => ({
      headline:
        count === 1
          ? '유일한 투표자가 없어 쿼럼이 없습니다.'
          : `컨트롤러 ${count}대 중 ${needed}대가 필요한 쿼럼이 없습니다.`,
      detail: `메타데이터 레코드를 커밋할 수 없어 토픽, 리더, ISR이 바뀌지 않습니다.${stillWorks(keys)}`,
    }),
    diverged: (id, offset) => ({
      headline: `컨트롤러 ${id}의 로그는 오프셋 ${offset}부터 불일치합니다.`,
      detail:
        '그 자리에는 더 나중 에포크의 다른 레코드가 있습니다. 액티브 컨트롤러에서 로그를 가져올 때 자기 레코드를 잘라냅니다.',
    }),
    truncated: (id, count, offset) => ({
      headline: koreanText`컨트롤러 ${id}(이)가 메타데이터 로그에서 레코드 ${count}개를 잘라냈습니다.`,
      detail: `액티브 컨트롤러에는 오프셋 ${offset}부터 다른 레코드가 있습니다. 소수만 가진 레코드는 교체될 수 있습니다.`,
    }),
    snapshot: (name, endOffset) => ({
      headline: koreanText`${name}(이)가 오프셋 ${endOffset} 아래의 레코드 대신 스냅샷을 가져왔습니다.`,
      detail: '스냅샷에는 그 레코드들을 적용한 결과가 담겨 있습니다. 그 뒤의 레코드만 하나씩 가져옵니다.',
    }),
  },
  zookeeper: {
    idle: (id) => ({
      headline: koreanText`브로커 ${id}(은)는 그 세션이 /controller를 소유하므로 컨트롤러입니다.`,
      detail:
        '컨트롤러는 /brokers/ids에 워치를 걸어 장애를 알아냅니다. 살아 있는 브로커는 모두 이어받으려고 /controller에 워치를 겁니다.',
    }),
    ensemble: (needed, count, have) => ({
      headline: `주키퍼는 서버 ${count}대 중 ${needed}대가 받은 쓰기를 커밋합니다.`,
      detail: `리더가 쓰기를 제안하고 ack를 셉니다. ${count}대 중 ${have}대가 쿼럼에 있습니다.`,
    }),
    state: (key) => ({
      headline: `주키퍼가 ${key}의 리더와 ISR을 저장합니다.`,
      detail: '컨트롤러는 새 리더를 선출할 때 이 ISR을 읽습니다.',
    }),
    session: {
      headline: '브로커는 저마다 핑을 보내 세션을 유지합니다.',
      detail: '/brokers/ids 아래의 znode는 그 세션이 살아 있는 동안만 남습니다.',
    },
    noMajority: (needed, count, keys) => ({
      headline:
        count === 1
          ? '하나뿐인 주키퍼 서버가 응답하지 않습니다.'
          : `주키퍼에 서버 ${count}대 중 ${needed}대가 필요한 쿼럼이 없습니다.`,
      detail: `znode가 바뀌지 않고 세션도 만료되지 않아 토픽, 리더, ISR이 바뀌지 않습니다.${stillWorks(keys)}`,
    }),
    electing: (keys) => ({
      headline: '주키퍼에 과반수가 따르는 리더가 아직 없습니다.',
      detail: `이를 알아챈 서버는 가장 최신 트랜잭션을 가진 서버에 투표합니다. 그동안 znode는 바뀌지 않습니다.${stillWorks(keys)}`,
    }),
    silent: (id, isController) => ({
      headline: `주키퍼가 ${isController ? '컨트롤러인 ' : ''}브로커 ${id}의 핑을 받지 못합니다.`,
      detail: isController
        ? 'zookeeper.session.timeout.ms가 지날 때까지 그 세션이 /controller를 소유하므로 다른 브로커가 아직 이어받지 못합니다.'
        : 'zookeeper.session.timeout.ms가 지날 때까지 znode가 남아 있어 컨트롤러는 아직 모릅니다.',
    }),
    brokerGone: (id, hasExpired, controllerId) => ({
      headline: `브로커 ${id}의 세션이 ${hasExpired ? '만료되어' : '닫혀'} 주키퍼가 그 znode를 삭제했습니다.`,
      detail: `워치가 컨트롤러인 브로커 ${controllerId}에 알리면 컨트롤러가 살아 있는 브로커의 목록을 읽습니다.`,
    }),
    controllerGone: (hasExpired) => ({
      headline: `컨트롤러의 세션이 ${hasExpired ? '만료되어' : '닫혀'} 주키퍼가 /controller를 삭제했습니다.`,
      detail: '워치가 나머지 브로커에 알립니다. 그중 한 대가 이어받을 때까지 리더를 선출할 수 없습니다.',
    }),
    race: (ids) => ({
      headline: koreanText`브로커 ${ids.join(', ')}(이)가 /controller를 ${ids.length === 1 ? '만들려고 합니다' : '먼저 만들려고 경쟁합니다'}.`,
      detail: '투표는 없습니다. 주키퍼가 요청에 순서를 매기고, 첫 요청만 성공합니다.',
    }),
    won: (id, epoch) => ({
      headline: koreanText`브로커 ${id}(이)가 /controller를 먼저 만들었습니다.`,
      detail: koreanText`같은 쓰기로 컨트롤러 에포크가 ${epoch}(이)가 되었습니다. 그 뒤의 시도는 NODEEXISTS로 실패합니다.`,
    }),
    loading: (id, total) => ({
      headline: koreanText`새 컨트롤러인 브로커 ${id}(이)가 클러스터의 상태를 불러옵니다.`,
      detail: `아무것도 모른 채 시작하므로 목록 다섯 개와 브로커, 토픽, 파티션마다 하나씩 모두 ${countText(total)}번 읽습니다. 그때까지는 리더를 선출하지 않습니다.`,
    }),
    writing: (isOfTopic) => ({
      headline: '컨트롤러가 바뀐 파티션마다 그 상태를 주키퍼에 씁니다.',
      detail: isOfTopic
        ? '새 파티션의 리더는 살아 있는 첫 번째 복제본입니다.'
        : '다운된 브로커는 저장된 ISR에서 빠지지만 마지막 한 대는 남습니다. 언클린 선출이 아니면 새 리더는 그 ISR에서 나옵니다.',
    }),
    sending: {
      headline: '컨트롤러가 LeaderAndIsr로 브로커에 알립니다.',
      detail: '브로커는 파티션 상태를 주키퍼에서 읽지 않습니다. 요청마다 컨트롤러 에포크가 담깁니다.',
    },
    replaced: (id) => ({
      headline: koreanText`브로커 ${id}(은)는 더는 컨트롤러가 아니지만 이를 모릅니다.`,
      detail: '다른 브로커가 이어받으면 이 브로커의 컨트롤러 에포크는 낡은 것이 되어 쓰기와 요청이 거부됩니다.',
    }),
    rejected: (id, oldId) => ({
      headline: koreanText`브로커 ${id}(이)가 예전 컨트롤러인 브로커 ${oldId}의 요청을 거부했습니다.`,
      detail: '요청의 컨트롤러 에포크가 이 브로커가 이미 본 것보다 낮습니다.',
    }),
    fenced: (id) => ({
      headline: `주키퍼가 예전 컨트롤러인 브로커 ${id}의 쓰기를 거부했습니다.`,
      detail: '컨트롤러의 쓰기는 매번 선출된 뒤로 /controller_epoch가 바뀌지 않았는지 확인합니다.',
    }),
  },
  failovers: {
    zookeeper: {
      headline: '주키퍼 모드에서는 새 컨트롤러가 먼저 모든 파티션의 상태를 읽습니다.',
      detail: '일이 파티션 수만큼 늘어나고, 다 읽기 전에는 리더를 선출하지 않습니다.',
    },
    kraft: {
      headline: 'KRaft에서는 스탠바이가 메타데이터 로그를 이미 갖고 있습니다.',
      detail: '파티션이 아무리 많아도 자기 에포크의 시작만 커밋하면 됩니다.',
    },
  },
};
