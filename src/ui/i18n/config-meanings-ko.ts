import type { configMeaningsEn } from './config-meanings-en.ts';

type Meanings = {
  readonly [Owner in keyof typeof configMeaningsEn]: {
    readonly [Name in keyof (typeof configMeaningsEn)[Owner]]: string;
  };
};

/** A one-sentence Korean description of each supported config. */
export const configMeaningsKo: Meanings = {
  topic: {
    'segment.bytes': '세그먼트가 이 크기를 넘게 되면 닫고 새 세그먼트를 시작합니다.',
    'segment.ms': '첫 레코드가 이만큼 오래된 세그먼트는 다 차지 않아도 다음에 쓸 때 닫습니다.',
    'segment.jitter.ms': 'segment.ms에서 이 한도까지 무작위로 빼서, 모든 로그가 한꺼번에 롤링되지 않게 합니다.',
    'segment.index.bytes': '세그먼트의 오프셋 인덱스 크기입니다. 인덱스가 다 차면 세그먼트를 닫습니다.',
    'index.interval.bytes': '이만큼 쓸 때마다 인덱스에 항목을 하나 추가합니다. 항목이 많을수록 검색이 짧아집니다.',
    'flush.messages': '레코드가 이만큼 쌓이면 로그를 디스크에 플러시합니다(fsync).',
    'flush.ms': '이 시간 동안 플러시하지 않은 로그는 다음 점검 때 디스크에 플러시합니다.',
    'retention.bytes': '파티션에 적어도 이만큼은 남기면서 가장 오래된 세그먼트부터 지웁니다. -1이면 제한이 없습니다.',
    'retention.ms': '마지막 레코드가 이보다 오래된 세그먼트를 지웁니다. -1이면 지우지 않습니다.',
    'file.delete.delay.ms': '지운 세그먼트의 파일은 .deleted로 이름이 바뀐 채 이만큼 남아 있습니다.',
    'max.message.bytes': '토픽이 허용하는 레코드 배치의 최대 크기입니다. 압축한 뒤의 크기가 기준입니다.',
    'cleanup.policy':
      'delete: 오래되거나 넘친 세그먼트를 지웁니다. compact: 키마다 마지막 레코드만 남깁니다. 함께 쓸 수도 있습니다.',
    'delete.retention.ms':
      '컴팩션 뒤에도 툼스톤(키를 삭제하는 레코드)을 남겨 두는 시간입니다. 그동안 컨슈머가 삭제 사실을 읽을 수 있습니다.',
    'min.compaction.lag.ms': '레코드는 이만큼 오래되기 전에는 컴팩션으로 사라지지 않습니다.',
    'max.compaction.lag.ms':
      '컴팩션되지 않은 레코드가 이만큼 오래되면 로그가 컴팩션 대상이 됩니다. 로그 클리너는 더 늦게 실행될 수 있습니다.',
    'min.cleanable.dirty.ratio': '아직 컴팩션되지 않은 부분이 이 비율을 넘으면 로그가 컴팩션 대상이 됩니다.',
    'min.insync.replicas': '동기화된 복제본이 이보다 적으면 acks=all 쓰기를 거부합니다.',
    'unclean.leader.election.enable':
      '동기화된 복제본이 하나도 없으면 다른 복제본이 리더가 될 수 있습니다. 다시 쓸 수 있지만 레코드를 잃을 수 있습니다.',
    'compression.type': '로그를 압축하는 방식입니다. producer면 배치를 받은 그대로 둡니다.',
    'compression.gzip.level': '브로커가 압축할 때의 gzip 수준입니다. 1은 빠르고 9는 작습니다.',
    'compression.lz4.level': '브로커가 압축할 때의 lz4 수준입니다. 높을수록 작고 느립니다.',
    'compression.zstd.level': '브로커가 압축할 때의 zstd 수준입니다. 높을수록 작고 느립니다.',
    'message.timestamp.type':
      '레코드의 타임스탬프를 누구의 시계로 찍는지 정합니다. 프로듀서(CreateTime) 또는 브로커(LogAppendTime)입니다.',
    'message.timestamp.difference.max.ms':
      '지원 중단된 설정입니다. message.timestamp.before.max.ms나 message.timestamp.after.max.ms를 정하지 않았을 때 적용됩니다.',
    'message.timestamp.before.max.ms': '프로듀서의 타임스탬프가 브로커의 시계보다 이만큼까지 뒤처져도 됩니다.',
    'message.timestamp.after.max.ms': '프로듀서의 타임스탬프가 브로커의 시계보다 이만큼까지 앞서도 됩니다.',
    'leader.replication.throttled.replicas':
      '리더 쪽에서 복제 속도를 제한할 복제본입니다. 모두면 *, 아니면 파티션:브로커 목록으로 적습니다.',
    'follower.replication.throttled.replicas':
      '팔로워 쪽에서 복제 속도를 제한할 복제본입니다. 모두면 *, 아니면 파티션:브로커 목록으로 적습니다.',
    'internal.segment.bytes': 'segment.bytes 대신 적용되며, 최솟값인 1 MiB보다 작아도 됩니다.',
  },
  broker: {
    'broker.id': '클러스터 안에서 이 브로커의 번호입니다.',
    'node.id': '같은 번호를 KRaft에서 부르는 이름입니다.',
    'broker.rack': '브로커가 있는 rack입니다. 파티션의 복제본은 여러 rack에 나뉘어 놓입니다.',
    listeners: '브로커가 연결을 받는 주소입니다.',
    'zookeeper.connect': '브로커가 연결할 주키퍼 서버 목록입니다.',
    'zookeeper.session.timeout.ms': '이 시간 동안 주키퍼에 하트비트를 보내지 않은 브로커는 다운된 것으로 봅니다.',
    'zookeeper.connection.timeout.ms':
      '시작하는 브로커가 주키퍼를 기다리는 시간입니다. 정하지 않으면 세션 타임아웃과 같습니다.',
    'zookeeper.max.in.flight.requests': '브로커가 응답을 기다리지 않고 주키퍼에 보내 둘 수 있는 요청 수입니다.',
    'log.dir': 'log.dirs를 정하지 않았을 때 모든 로그가 놓이는 디렉터리입니다.',
    'log.dirs': '로그를 저장하는 디렉터리 목록입니다. 보통 디스크마다 하나씩 둡니다.',
    'auto.create.topics.enable': '클라이언트가 없는 토픽을 찾을 때 그 토픽을 만들지 정합니다.',
    'num.partitions': '개수를 정하지 않고 만든 토픽의 파티션 수입니다.',
    'default.replication.factor': '개수를 정하지 않고 만든 토픽의 복제본 수입니다.',
    'delete.topic.enable': '토픽을 삭제할 수 있는지 정합니다.',
    'auto.leader.rebalance.enable': '컨트롤러가 스스로 선호 복제본에 리더를 돌려주는지 정합니다.',
    'leader.imbalance.check.interval.seconds': '선호 복제본이 리더인지 컨트롤러가 살펴보는 주기입니다.',
    'leader.imbalance.per.broker.percentage':
      '어떤 브로커가 선호 리더인 파티션 중 리더가 다른 브로커인 비율이 이 값을 넘으면 리더를 되돌립니다.',
    'controlled.shutdown.enable': '브로커가 멈추기 전에 리더 자리를 넘겨주는지 정합니다.',
    'controlled.shutdown.max.retries': '리더를 넘겨 달라고 컨트롤러에 다시 요청하는 횟수입니다.',
    'controlled.shutdown.retry.backoff.ms': '다시 요청하기 전에 기다리는 시간입니다.',
    'controller.socket.timeout.ms': '컨트롤러와 브로커가 서로의 응답을 기다리는 시간입니다.',
    'request.timeout.ms': '브로커가 요청하는 쪽일 때 응답을 기다리는 시간입니다.',
    'num.io.threads': '요청을 처리하는 스레드 수입니다. 성능 한도가 있는 서버에서만 영향이 있습니다.',
    'queued.max.requests': '스레드를 기다릴 수 있는 요청 수입니다. 성능 한도가 있는 서버에서만 영향이 있습니다.',
    'fetch.max.bytes': '컨슈머의 Fetch 요청 한 번에 주는 최대 크기입니다. 첫 배치는 이보다 커도 줍니다.',
    'replica.lag.time.max.ms': '이 시간 동안 리더를 따라잡지 못한 팔로워는 ISR에서 빠집니다.',
    'replica.fetch.wait.max.ms': '새 레코드가 없을 때 리더가 팔로워의 Fetch 요청에 대한 응답을 미루는 최대 시간입니다.',
    'replica.fetch.min.bytes': '리더는 데이터가 이만큼 모일 때까지 팔로워의 Fetch 요청에 대한 응답을 미룹니다.',
    'replica.fetch.max.bytes':
      '팔로워가 Fetch 요청 한 번에 파티션 하나에서 가져오는 최대 크기입니다. 첫 배치는 이보다 커도 가져옵니다.',
    'replica.fetch.response.max.bytes':
      '팔로워가 Fetch 요청 한 번에 모든 파티션을 합쳐 가져오는 최대 크기입니다. 첫 배치는 이보다 커도 가져옵니다.',
    'replica.fetch.backoff.ms': '팔로워는 오류가 난 파티션을 이만큼 쉬었다가 다시 가져옵니다.',
    'replica.socket.timeout.ms': '팔로워가 Fetch 응답을 기다리는 시간입니다.',
    'replica.selector.class':
      '컨슈머가 읽을 복제본을 고르는 클래스입니다. RackAwareReplicaSelector는 같은 rack의 복제본을 고르고, 없으면 리더에서 읽습니다.',
    'num.replica.fetchers': '다른 브로커 하나에서 복제해 오는 스레드 수입니다.',
    'leader.replication.throttled.rate':
      '동기화되지 않은 스로틀 대상 팔로워에게 리더가 1초에 보내는 최대 바이트 수입니다.',
    'follower.replication.throttled.rate': '동기화되지 않은 스로틀 대상 복제본이 1초에 가져오는 최대 바이트 수입니다.',
    'quota.window.num': '할당량(quota)을 적용할 때 클라이언트의 속도를 평균 내는 시간 구간의 수입니다.',
    'quota.window.size.seconds': '클라이언트 할당량에 쓰는 시간 구간 하나의 길이입니다.',
    'replication.quota.window.num': '스로틀한 바이트를 평균 내는 시간 구간의 수입니다.',
    'replication.quota.window.size.seconds': '복제 스로틀에 쓰는 시간 구간 하나의 길이입니다.',
    'max.incremental.fetch.session.cache.slots':
      '브로커가 유지하는 Fetch 세션의 최대 수입니다. 세션이 있으면 Fetch 요청에 바뀐 파티션만 적습니다.',
    'replica.high.watermark.checkpoint.interval.ms': '하이워터마크를 디스크에 적는 주기입니다.',
    'log.flush.scheduler.interval.ms': '플러시할 로그가 있는지 확인하는 주기입니다.',
    'log.flush.offset.checkpoint.interval.ms':
      '로그가 어디까지 디스크에 있는지 적어 두는 주기입니다. 비정상 종료 뒤에는 거기서부터 읽어 복구합니다.',
    'log.flush.start.offset.checkpoint.interval.ms': '로그가 어디서 시작하는지 적어 두는 주기입니다.',
    'log.retention.check.interval.ms': '지울 세그먼트가 있는지 살펴보는 주기입니다.',
    'log.initial.task.delay.ms': '브로커가 시작한 뒤 플러시, 체크포인트, 보존 작업을 처음 실행할 때까지의 시간입니다.',
    'log.cleaner.enable': '컴팩션 토픽을 실제로 컴팩션하는지 정합니다.',
    'log.cleaner.backoff.ms': '컴팩션할 로그가 없을 때 로그 클리너가 대기하는 시간입니다.',
    'log.cleaner.dedupe.buffer.size':
      '컴팩션 한 번에 키를 담는 메모리입니다. 다 담지 못한 레코드는 다음 컴팩션에서 처리합니다.',
    'log.cleaner.io.buffer.size': '로그 클리너의 읽기와 쓰기 버퍼 크기입니다.',
    'log.cleaner.io.buffer.load.factor': '키를 담는 메모리를 어디까지 채우는지 정합니다.',
    'offsets.topic.num.partitions':
      '__consumer_offsets의 파티션 수입니다. 컨슈머 그룹이 이 파티션을 따라 여러 브로커에 분산됩니다.',
    'offsets.topic.replication.factor': '커밋된 오프셋을 저장하는 토픽인 __consumer_offsets의 리플리케이션 팩터입니다.',
    'offsets.topic.segment.bytes': '__consumer_offsets의 세그먼트 크기입니다. 작아야 빨리 컴팩션되고 빨리 읽습니다.',
    'offsets.retention.minutes': '멤버가 없는 그룹의 오프셋은 이 시간이 지나면 지웁니다.',
    'offsets.retention.check.interval.ms': '필요 없어진 오프셋이 있는지 코디네이터가 살펴보는 주기입니다.',
    'offsets.commit.timeout.ms': '커밋이 __consumer_offsets의 복제본을 기다리는 최대 시간입니다.',
    'offset.metadata.max.bytes': '컨슈머가 오프셋과 함께 커밋하는 메타데이터의 최대 크기입니다.',
    'group.min.session.timeout.ms': '컨슈머가 요청할 수 있는 session.timeout.ms의 최솟값입니다.',
    'group.max.session.timeout.ms': '컨슈머가 요청할 수 있는 session.timeout.ms의 최댓값입니다.',
    'group.initial.rebalance.delay.ms': '빈 그룹이 처음 할당하기 전에 멤버가 더 오기를 기다리는 시간입니다.',
    'group.max.size': '그룹 하나의 최대 멤버 수입니다.',
    'group.consumer.session.timeout.ms':
      '컨슈머 프로토콜(KIP-848)에서, 이 시간 동안 하트비트를 보내지 않은 멤버는 그룹에서 제외됩니다.',
    'group.consumer.heartbeat.interval.ms': '컨슈머 프로토콜(KIP-848)에서, 멤버가 하트비트를 보내는 주기입니다.',
    'group.consumer.max.size': '컨슈머 프로토콜(KIP-848)에서, 그룹 하나의 최대 멤버 수입니다.',
    'transaction.state.log.num.partitions':
      '__transaction_state의 파티션 수입니다. 트랜잭션 ID가 이 파티션을 따라 여러 브로커에 분산됩니다.',
    'transaction.state.log.replication.factor':
      '트랜잭션 상태를 저장하는 토픽인 __transaction_state의 리플리케이션 팩터입니다.',
    'transaction.state.log.min.isr': '__transaction_state의 min.insync.replicas입니다.',
    'transaction.state.log.segment.bytes':
      '__transaction_state의 세그먼트 크기입니다. 작아야 빨리 컴팩션되고 빨리 읽습니다.',
    'transaction.max.timeout.ms': '프로듀서가 요청할 수 있는 transaction.timeout.ms의 최댓값입니다.',
    'producer.id.expiration.ms': '이 시간 동안 쓰기가 없으면 프로듀서 ID와 시퀀스 번호가 만료됩니다.',
    'producer.id.expiration.check.interval.ms': '만료된 프로듀서 ID가 있는지 브로커가 확인하는 주기입니다.',
    'transactional.id.expiration.ms': '이 시간 동안 사용하지 않은 트랜잭션 ID는 만료됩니다.',
    'transaction.abort.timed.out.transaction.cleanup.interval.ms':
      '너무 오래 열린 트랜잭션이 있는지 코디네이터가 확인하는 간격입니다.',
    'transaction.remove.expired.transaction.cleanup.interval.ms':
      '쓰이지 않는 트랜잭션 ID가 있는지 코디네이터가 확인하는 간격입니다.',
    'transaction.partition.verification.enable':
      '리더가 트랜잭션의 첫 레코드를 쓰기 전에 그 파티션이 트랜잭션에 속하는지 코디네이터에게 확인합니다.',
    'process.roles': '서버가 브로커인지, 컨트롤러인지, 둘 다인지 정합니다.',
    'max.request.partition.size.limit': 'DescribeTopicPartitions 응답 하나에 담는 최대 파티션 수입니다.',
    'group.consumer.migration.policy': '실행 중인 그룹이 프로토콜을 바꿀 수 있는 방향입니다.',
    'cordoned.log.dirs': '새 복제본을 받지 않는 로그 디렉터리입니다. 전부 지정하려면 * 기호를 씁니다.',
    'controller.listener.names': '컨트롤러가 사용하는 리스너입니다.',
    'controller.quorum.voters': '정적 쿼럼에서 투표하는 컨트롤러의 ID와 주소입니다.',
    'controller.quorum.election.timeout.ms': '후보가 다시 시도하기 전까지 표를 기다리는 최소 시간입니다.',
    'controller.quorum.election.backoff.max.ms': '다음 선출을 시작하기 전까지 기다리는 최대 시간입니다.',
    'controller.quorum.fetch.timeout.ms': '스탠바이 컨트롤러가 이 시간 동안 Fetch에 성공하지 못하면 선출을 시작합니다.',
    'controller.quorum.request.timeout.ms': '쿼럼에 보낸 요청이 응답을 기다리는 시간입니다.',
    'controller.quorum.retry.backoff.ms': '쿼럼에 보낸 요청이 실패한 뒤 재시도하기까지 기다리는 시간입니다.',
    'controller.quorum.fetch.max.bytes': '메타데이터 로그를 한 번에 요청하는 바이트 수입니다.',
    'controller.quorum.fetch.snapshot.max.bytes': '메타데이터 스냅샷을 한 번에 요청하는 바이트 수입니다.',
    'controller.quorum.append.linger.ms': '액티브 컨트롤러가 레코드를 기록하기 전에 모으는 시간입니다.',
    'controller.quorum.bootstrap.servers': '서버가 동적 쿼럼을 찾을 때 사용하는 주소입니다.',
    'initial.broker.registration.timeout.ms': '시작하는 브로커가 이 시간 안에 등록하지 못하면 종료됩니다.',
    'unclean.leader.election.interval.ms': '언클린 선출이 필요하고 허용된 파티션을 컨트롤러가 찾는 주기입니다.',
    'metadata.log.max.snapshot.interval.ms': '새 레코드가 있을 때 메타데이터 스냅샷 사이의 최대 시간입니다.',
    'metadata.log.segment.bytes': '메타데이터 로그 세그먼트의 최대 크기입니다.',
    'metadata.log.segment.ms': '메타데이터 로그에서 새 세그먼트를 시작하기까지의 시간입니다.',
    'metadata.max.retention.bytes': '전체 크기가 이 값을 넘으면 오래된 메타데이터 세그먼트와 스냅샷을 삭제합니다.',
    'metadata.max.retention.ms': '더 새로운 스냅샷이 있을 때 메타데이터 세그먼트와 스냅샷을 보존하는 시간입니다.',
    'broker.session.timeout.ms': '이 시간 동안 하트비트를 보내지 않은 브로커를 컨트롤러가 펜싱합니다.',
    'broker.heartbeat.interval.ms': '브로커가 액티브 컨트롤러에 하트비트를 보내는 주기입니다.',
    'metadata.max.idle.interval.ms': '액티브 컨트롤러가 NoOpRecord를 기록하는 주기입니다. 0이면 기록하지 않습니다.',
    'metadata.log.max.record.bytes.between.snapshots':
      '레코드가 이 바이트 수만큼 쌓이면 메타데이터 스냅샷을 기록합니다.',
    'group.share.session.timeout.ms': '하트비트를 보내지 않는 멤버를 공유 그룹에 남겨 두는 시간입니다.',
    'group.share.heartbeat.interval.ms': '공유 컨슈머가 하트비트를 보내는 간격입니다.',
    'group.share.max.size': '공유 그룹의 최대 멤버 수입니다.',
    'group.share.assignment.interval.ms': '공유 그룹의 할당을 다시 계산하는 최소 간격입니다.',
    'group.share.initialize.retry.interval.ms': '끝나지 않은 공유 상태 초기화를 다시 시도하기까지의 시간입니다.',
    'group.share.delivery.count.limit': '전달이 이 횟수만큼 실패하면 그 레코드의 전달을 종료합니다(archived).',
    'group.share.record.lock.duration.ms': '레코드가 공유 컨슈머 하나에 잠겨 있는 시간입니다.',
    'group.share.partition.max.record.locks': '공유 그룹이 시작 오프셋부터 동시에 처리할 수 있는 레코드 수입니다.',
    'group.share.max.share.sessions': '브로커 하나의 최대 공유 세션 수입니다.',
    'share.coordinator.state.topic.num.partitions': '__share_group_state의 파티션 수입니다.',
    'share.coordinator.state.topic.replication.factor': '__share_group_state의 리플리케이션 팩터입니다.',
    'share.coordinator.state.topic.min.isr': '__share_group_state의 min.insync.replicas입니다.',
    'share.coordinator.state.topic.segment.bytes': '__share_group_state의 세그먼트 크기입니다.',
    'share.coordinator.state.topic.prune.interval.ms':
      '__share_group_state에서 필요 없어진 레코드를 지우는 간격입니다.',
    'share.coordinator.snapshot.update.records.per.snapshot': '공유 상태의 스냅샷 사이에 쓰는 업데이트 수입니다.',
    'share.coordinator.cold.partition.snapshot.interval.ms': '공유 상태의 스냅샷을 다시 쓰기까지의 시간입니다.',
    'share.coordinator.write.timeout.ms': '공유 코디네이터가 쓰기의 복제를 기다리는 시간입니다.',
    'add.partitions.to.txn.retry.backoff.ms': '브로커가 트랜잭션에 파티션 추가를 재시도하기까지 기다리는 시간입니다.',
    'add.partitions.to.txn.retry.backoff.max.ms': '브로커가 트랜잭션에 파티션 추가를 재시도하는 최대 시간입니다.',
  },
  producer: {
    'client.id': '프로듀서가 요청에 담아 보내는 이름입니다. id가 같은 프로듀서는 할당량을 함께 씁니다.',
    acks: '프로듀서가 누구의 ack(저장 확인)를 기다릴지 정합니다. 0은 기다리지 않고, 1은 리더만, all은 동기화된 복제본 모두입니다.',
    'batch.size': '한 파티션으로 가는 레코드를 이 크기까지 묶어 보냅니다.',
    'linger.ms': '배치를 보내기 전에 레코드를 더 기다리는 시간입니다.',
    'buffer.memory': '아직 ack를 받지 못한 레코드를 담는 메모리입니다. 다 차면 send()가 블록됩니다.',
    'max.block.ms': 'send()가 버퍼 메모리나 메타데이터를 기다리는 최대 시간입니다. 넘으면 실패합니다.',
    'max.request.size': '요청의 최대 크기이자 레코드의 최대 크기입니다.',
    'max.in.flight.requests.per.connection': '한 브로커로 동시에 보내 둘 수 있는 요청 수입니다.',
    'delivery.timeout.ms': '재시도를 포함해 이 시간 안에 ack를 받지 못한 레코드는 실패합니다.',
    retries: '실패한 요청을 다시 보내는 횟수입니다. delivery.timeout.ms 안에서만 다시 보냅니다.',
    'compression.type': '보내기 전에 배치를 압축하는 방식입니다.',
    'compression.gzip.level': 'gzip 수준입니다. 1은 빠르고 9는 작습니다.',
    'compression.lz4.level': 'lz4 수준입니다. 높을수록 작고 느립니다.',
    'compression.zstd.level': 'zstd 수준입니다. 높을수록 작고 느립니다.',
    'enable.idempotence':
      '배치마다 번호를 붙여 브로커가 이미 쓴 배치를 알아보게 합니다. acks나 retries가 맞지 않으면 꺼집니다. 동시 요청 수가 5를 넘으면 Kafka 3.9에서는 꺼지고, Kafka 4에서는 false로 지정하지 않는 한 오류가 납니다.',
    'transactional.id':
      '프로듀서가 재시작한 뒤에도 트랜잭션을 이어 가는 이름입니다. 같은 이름으로 새로 시작하면 이전 프로듀서는 펜싱됩니다.',
    'transaction.timeout.ms': '이보다 오래 열려 있는 트랜잭션은 코디네이터가 중단합니다.',
    'partitioner.class':
      '파티션을 고르는 클래스입니다. 지정하지 않으면 카프카 기본 방식이고, RoundRobinPartitioner는 키와 상관없이 차례로 돌립니다.',
    'partitioner.ignore.keys': '키가 있는 레코드도 키가 없는 레코드처럼 파티션을 고릅니다.',
    'partitioner.adaptive.partitioning.enable': '키가 없는 레코드를 밀려 있는 브로커의 파티션에는 덜 보냅니다.',
    'partitioner.availability.timeout.ms':
      '이 시간 동안 요청을 받지 못한 브로커의 파티션에는 키 없는 레코드를 보내지 않습니다. 0이면 이 기능을 끕니다.',
  },
  consumer: {
    'client.id': '컨슈머가 요청에 담아 보내는 이름입니다. id가 같은 컨슈머는 할당량을 함께 씁니다.',
    'client.rack': '컨슈머가 있는 rack입니다. rack 인식 선택기를 쓰는 브로커는 같은 rack의 복제본에서 읽게 합니다.',
    'allow.auto.create.topics': '없는 토픽을 찾을 때 만들어도 되는지 정합니다. 브로커도 허용해야 합니다.',
    'auto.offset.reset':
      '읽을 위치가 없거나 그 레코드가 이미 없을 때 어디서 시작할지 정합니다. earliest, latest, 또는 none(오류)입니다.',
    'group.instance.id':
      '재시작해도 유지되는 이름입니다. 세션이 끝나기 전에 돌아오면 리밸런싱 없이 같은 파티션을 다시 받습니다.',
    'group.protocol':
      'classic이면 멤버 하나가 파티션을 할당하고, consumer(KIP-848)면 코디네이터가 할당합니다. consumer는 시나리오에서 켜야 쓸 수 있습니다.',
    'group.remote.assignor': 'group.protocol=consumer일 때 코디네이터가 할당하는 방식입니다. uniform 또는 range입니다.',
    'partition.assignment.strategy': '파티션을 나누는 방식입니다. 쓸 수 있는 할당 전략을 원하는 순서대로 적습니다.',
    'session.timeout.ms':
      '이 시간 동안 하트비트를 보내지 않은 컨슈머는 그룹에서 제외되고, 그 파티션은 다른 멤버에게 할당됩니다.',
    'heartbeat.interval.ms': '코디네이터에 하트비트를 보내는 주기입니다. 리밸런싱도 이때 알게 됩니다.',
    'max.poll.interval.ms':
      'poll 사이가 이보다 길어지면 컨슈머가 그룹을 떠납니다. 리밸런싱도 멤버를 이만큼 기다립니다.',
    'share.acknowledgement.mode':
      'implicit이면 다음 poll이 직전 poll의 레코드를 모두 수락하고, explicit이면 애플리케이션이 레코드마다 확인 응답을 보냅니다.',
    'share.acquire.mode':
      'record_limit이면 공유 컨슈머가 max.poll.records까지만 획득하고, 아니면 배치 단위로 획득합니다.',
    'max.poll.records': 'poll 한 번에 애플리케이션에 주는 최대 레코드 수입니다.',
    'enable.auto.commit': '처리 여부와 관계없이 주기적으로 오프셋을 커밋할지 정합니다.',
    'auto.commit.interval.ms': '자동으로 커밋하는 주기입니다.',
    'isolation.level':
      'read_committed면 중단된 트랜잭션의 레코드는 건너뛰고, 아직 열린 트랜잭션은 끝날 때까지 기다립니다.',
    'default.api.timeout.ms': '커밋 같은 호출이 실패하기까지 기다리는 최대 시간입니다.',
    'fetch.min.bytes': '브로커는 데이터가 이만큼 모일 때까지 Fetch 응답을 미룹니다.',
    'fetch.max.wait.ms': '브로커가 fetch.min.bytes를 기다리며 Fetch 응답을 미루는 최대 시간입니다.',
    'fetch.max.bytes': 'Fetch 요청 한 번에 가져오는 최대 크기입니다. 첫 배치는 이보다 커도 가져옵니다.',
    'max.partition.fetch.bytes':
      'Fetch 요청 한 번에 파티션 하나에서 가져오는 최대 크기입니다. 첫 배치는 이보다 커도 가져옵니다.',
  },
  client: {
    'request.timeout.ms': '응답을 기다리는 시간입니다. 넘으면 그 요청을 포기합니다.',
    'metadata.max.age.ms': '메타데이터가 이만큼 오래되면 새로 요청합니다.',
    'retry.backoff.ms': '처음 재시도하기 전에 기다리는 시간입니다. 그다음부터는 두 배씩 늘어납니다.',
    'retry.backoff.max.ms': '재시도 사이에 기다리는 최대 시간입니다.',
    'reconnect.backoff.ms':
      '연결에 실패한 브로커에 다시 연결하기 전에 기다리는 시간입니다. 실패할 때마다 두 배로 늘어나지만, reconnect.backoff.max.ms 없이 이 값만 지정하면 늘어나지 않습니다.',
    'reconnect.backoff.max.ms': '다시 연결하기까지 기다리는 최대 시간입니다.',
    'socket.connection.setup.timeout.ms': '연결이 맺어질 때까지 기다리는 시간입니다.',
    'metadata.recovery.strategy':
      'rebootstrap이면 아는 브로커에 하나도 연결할 수 없을 때 부트스트랩 서버로 돌아갑니다.',
    'metadata.recovery.rebootstrap.trigger.ms': '이 시간 동안 메타데이터를 받지 못하면 부트스트랩 서버로 돌아갑니다.',
  },
};
