import type { LocalizedText } from '../../engine/kernel/language.ts';

/** An error that people search for, with its explanation. */
interface CommonError extends LocalizedText {
  readonly name: string;
  /** Matches a message that is reduced to lower-case letters, which makes an error code and its exception alike. */
  readonly letters: RegExp;
  /** The most relevant lesson comes first. */
  readonly lessonIds: readonly string[];
}

export const COMMON_ERRORS: readonly CommonError[] = [
  {
    name: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    letters: /notenoughreplicasafterappend|writtentoinsufficientnumber|writtentothelogbuttofewer/,
    lessonIds: ['three-replicas', 'idempotent-producer'],
    en: 'The leader wrote the record, but the ISR then fell below min.insync.replicas. Without idempotence, a retry can store it twice.',
    ko: '리더가 레코드를 기록한 뒤 ISR이 min.insync.replicas보다 작아졌습니다. 멱등성 없이 재시도하면 두 번 저장될 수 있습니다.',
  },
  {
    name: 'NOT_ENOUGH_REPLICAS',
    letters: /notenough(insync)?replicas(?!after)|therearefewerinsyncreplicas|insufficienttosatisfytheminisr/,
    lessonIds: ['three-replicas', 'not-enough-replicas'],
    en: 'The leader rejected a write with acks=all, because the ISR is smaller than min.insync.replicas. The producer can retry it.',
    ko: 'ISR이 min.insync.replicas보다 작아 리더가 acks=all 쓰기를 거부했습니다. 프로듀서는 재시도할 수 있습니다.',
  },
  {
    name: 'NOT_LEADER_OR_FOLLOWER',
    letters: /notleaderorfollower|not(the)?leaderfor/,
    lessonIds: ['find-the-leader', 'rolling-upgrade'],
    en: 'The request reached a broker that is not the partition’s leader. The client refreshes its metadata and retries.',
    ko: '요청이 파티션의 리더가 아닌 브로커에 도착했습니다. 클라이언트는 메타데이터를 갱신하고 재시도합니다.',
  },
  {
    name: 'LEADER_NOT_AVAILABLE',
    letters: /leadernotavailable|thereisnoleaderfor/,
    lessonIds: ['one-replica', 'unclean-election'],
    en: 'The partition has no leader now: the topic is new, an election is in progress, or no eligible replica is running.',
    ko: '지금 파티션에 리더가 없습니다. 토픽이 막 만들어졌거나, 선출 중이거나, 리더가 될 수 있는 복제본이 모두 다운된 경우입니다.',
  },
  {
    name: 'UNKNOWN_TOPIC_OR_PARTITION',
    letters: /unknowntopicorpart|doesnothostthistopic/,
    lessonIds: ['topic-names'],
    en: 'The broker does not know this topic or partition. Check its name; a new topic takes a moment to reach every broker.',
    ko: '브로커가 모르는 토픽이나 파티션입니다. 이름을 확인하세요. 새 토픽은 모든 브로커에 알려지기까지 잠시 걸립니다.',
  },
  {
    name: 'Topic not present in metadata',
    letters: /notpresentinmetadata|failedtoupdatemetadata/,
    lessonIds: ['what-send-promises', 'find-the-leader'],
    en: 'send() got no metadata within max.block.ms. Usually no broker is reachable, or the topic does not exist.',
    ko: 'send()가 max.block.ms 안에 메타데이터를 받지 못했습니다. 대개 브로커에 접속할 수 없거나 토픽이 없는 경우입니다.',
  },
  {
    name: 'TimeoutException: Expiring records',
    letters: /expiringrecord|sincebatchcreation|(message|msg)timedout|timeoutexception$/,
    lessonIds: ['what-send-promises', 'code-ignored-error'],
    en: 'The producer got no acknowledgment within delivery.timeout.ms. If it had already sent the record, Kafka may still have stored it. Other calls throw TimeoutException too, so check its message.',
    ko: 'delivery.timeout.ms 안에 ack를 받지 못했습니다. 이미 전송한 레코드라면 카프카에 저장되었을 수도 있습니다. 다른 호출도 이 예외를 던지므로 메시지를 확인하세요.',
  },
  {
    name: 'REQUEST_TIMED_OUT',
    letters: /requesttimedout/,
    lessonIds: ['idempotent-producer', 'in-sync-replicas'],
    en: 'The request did not complete in time. A write may still have been stored, so a retry needs idempotence to avoid a duplicate.',
    ko: '요청이 제시간에 끝나지 않았습니다. 쓰기는 이미 저장되었을 수 있으므로, 중복 없이 재시도하려면 멱등성이 필요합니다.',
  },
  {
    name: 'BufferExhaustedException',
    letters: /bufferexhausted|queuefull|configuredmaxblockingtime/,
    lessonIds: ['what-send-promises'],
    en: 'The producer’s buffer is full, because the application sends records faster than the brokers acknowledge them.',
    ko: '브로커가 ack하는 속도보다 애플리케이션이 빨리 보내서 프로듀서의 버퍼가 가득 찼습니다.',
  },
  {
    name: 'MESSAGE_TOO_LARGE',
    letters: /(record|message|msg)(size)?toolarge|largerthanthemaxmessagesize|whenserializedwhichislarger/,
    lessonIds: ['record-too-large'],
    en: 'A record exceeds the producer’s limit (max.request.size in Java), or its batch exceeds the topic’s max.message.bytes.',
    ko: '레코드가 프로듀서의 한도(자바에서는 max.request.size)를 넘었거나, 배치가 토픽의 max.message.bytes를 넘었습니다.',
  },
  {
    name: 'Connection could not be established',
    letters:
      /couldnotbeestablished|conn(ection)?refused|brokertransportfailure|nobrokersavailable|brokersaredown|allbrokersdown|brokerconnectionsaredown|waitingforanodeassignment/,
    lessonIds: ['kafka-in-docker', 'find-the-leader'],
    en: 'The client cannot reach a broker. The broker is down, or bootstrap.servers or advertised.listeners has an address that this client cannot use.',
    ko: '브로커에 접속할 수 없습니다. 브로커가 다운되었거나, bootstrap.servers나 advertised.listeners의 주소가 이 클라이언트에서는 닿지 않는 주소입니다.',
  },
  {
    name: 'UnknownHostException',
    letters: /unknownhost|failedtoresolve|getaddrinfo|noresolvablebootstrap/,
    lessonIds: ['kafka-in-docker'],
    en: 'The client cannot resolve a broker’s host name. Often the broker advertises a name that exists only inside its container network.',
    ko: '브로커의 호스트 이름을 찾을 수 없습니다. 브로커가 컨테이너 네트워크 안에서만 통하는 이름을 알려 주는 경우가 많습니다.',
  },
  {
    name: 'CommitFailedException',
    letters: /commitfailedexception|commitcannotbecompleted/,
    lessonIds: ['code-poll-interval', 'rebalance-storm'],
    en: 'The consumer lost its place in the group before it committed, usually because processing took longer than max.poll.interval.ms.',
    ko: '커밋하기 전에 컨슈머가 그룹에서 빠졌습니다. 대개 처리 시간이 max.poll.interval.ms를 넘었기 때문입니다.',
  },
  {
    name: 'Consumer poll timeout has expired',
    letters: /polltimeouthasexpired|maximumpollinterval|maxpollexceeded/,
    lessonIds: ['rebalance-storm', 'code-poll-interval'],
    en: 'The application did not call poll() within max.poll.interval.ms, so the consumer loses its partitions.',
    ko: '애플리케이션이 max.poll.interval.ms 안에 poll()을 호출하지 않아 컨슈머가 파티션을 잃습니다.',
  },
  {
    name: 'REBALANCE_IN_PROGRESS',
    letters: /rebalanceinprogress|groupis(already)?rebalancing/,
    lessonIds: ['rebalance-who-stops', 'rebalance-storm'],
    en: 'The group is rebalancing, and this member must rejoin. That is normal when a member joins or leaves.',
    ko: '그룹이 리밸런싱 중이어서 이 멤버도 다시 참여해야 합니다. 멤버가 들어오거나 나갈 때는 정상입니다.',
  },
  {
    name: 'UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION',
    letters: /unknownmember|illegalgeneration|notawareofthismember|generationidisnotvalid/,
    lessonIds: ['rebalance-storm'],
    en: 'The group removed this member or has rebalanced since, so the member must rejoin.',
    ko: '그룹이 이 멤버를 제거했거나 그사이 리밸런싱을 마쳐서, 다시 참여해야 합니다.',
  },
  {
    name: 'FENCED_INSTANCE_ID',
    letters: /fencedinstanceid|staticconsumerfenced/,
    lessonIds: ['static-membership'],
    en: 'Another consumer has joined the group with the same group.instance.id.',
    ko: '같은 group.instance.id를 쓰는 다른 컨슈머가 그룹에 참여했습니다.',
  },
  {
    name: 'OFFSET_OUT_OF_RANGE',
    letters: /offsets?outofrange|isoutofrangeforpartition/,
    lessonIds: ['retention-overtakes', 'offset-reset'],
    en: 'The consumer’s position is outside the log, often because retention deleted those records. auto.offset.reset decides what happens next.',
    ko: '컨슈머의 위치가 로그의 범위를 벗어났습니다. 보존 기간이 지나 삭제된 경우가 많으며, 이후 동작은 auto.offset.reset이 정합니다.',
  },
  {
    name: 'NoOffsetForPartitionException',
    letters: /nooffsetforpartition|undefinedoffsetwithnoreset/,
    lessonIds: ['offset-reset'],
    en: 'The group has no committed offset for the partition, and auto.offset.reset is none.',
    ko: '그룹에 이 파티션의 커밋된 오프셋이 없고, auto.offset.reset이 none입니다.',
  },
  {
    name: 'COORDINATOR_NOT_AVAILABLE',
    letters: /coordinator(is)?notavailable/,
    lessonIds: ['offsets-topic-unavailable'],
    en: 'The internal topic for groups or transactions does not exist yet, or its partition has no leader or too few in-sync replicas.',
    ko: '그룹이나 트랜잭션용 내부 토픽이 아직 없거나, 그 파티션에 리더가 없거나 ISR이 부족합니다.',
  },
  {
    name: 'NOT_COORDINATOR',
    letters: /not(thecorrect)?coordinator/,
    lessonIds: ['offsets-topic-unavailable'],
    en: 'This broker is not the coordinator, for example after a leader change. The client looks the coordinator up again.',
    ko: '리더 변경 등으로 이 브로커는 코디네이터가 아닙니다. 클라이언트는 코디네이터를 다시 찾습니다.',
  },
  {
    name: 'INVALID_REPLICATION_FACTOR',
    letters: /invalidreplicationfactor|largerthanavailablebrokers|targetreplicationfactorof/,
    lessonIds: ['two-replicas', 'offsets-topic-unavailable'],
    en: 'The topic was not created, usually because its replication factor is larger than the number of available brokers.',
    ko: '토픽을 만들지 못했습니다. 대개 리플리케이션 팩터가 사용 가능한 브로커 수보다 크기 때문입니다.',
  },
  {
    name: 'PRODUCER_FENCED, INVALID_PRODUCER_EPOCH',
    letters: /producerfenced|invalidproducerepoch|fencedbyanewer|withanoldepoch|newerproducerwiththesame/,
    lessonIds: ['exactly-once'],
    en: 'A newer producer took over this transactional.id, or the transaction timed out.',
    ko: '새 프로듀서가 이 transactional.id를 넘겨받았거나, 트랜잭션이 제한 시간을 넘겼습니다.',
  },
  {
    name: 'OUT_OF_ORDER_SEQUENCE_NUMBER',
    letters: /outofordersequence/,
    lessonIds: ['idempotent-producer'],
    en: 'A batch does not have the sequence number that the leader expects, because an earlier batch failed or was lost.',
    ko: '앞선 배치가 실패했거나 유실되어, 배치의 시퀀스 번호가 리더가 기대한 값과 다릅니다.',
  },
  {
    name: 'RecordDeserializationException',
    letters: /deserializationexception|errordeserializing/,
    lessonIds: ['poison-record', 'code-dead-letter'],
    en: 'The consumer cannot decode a record. It fails at that offset until you seek past it or fix the deserializer.',
    ko: '컨슈머가 레코드를 역직렬화하지 못했습니다. 건너뛰거나 역직렬화 코드를 고칠 때까지 같은 오프셋에서 실패합니다.',
  },
  {
    name: 'KAFKA_STORAGE_ERROR',
    letters: /kafkastorage(error|exception)|nospaceleft|diskerrorwhen/,
    lessonIds: ['disk-full', 'replacing-a-disk'],
    en: 'The broker cannot use a log directory, for example because its disk is full or has failed.',
    ko: '디스크가 가득 찼거나 고장 나는 등의 이유로 브로커가 로그 디렉터리를 쓸 수 없습니다.',
  },
  {
    name: 'Shrinking ISR',
    letters: /shrinkingisr/,
    lessonIds: ['in-sync-replicas', 'under-replicated-after-restart'],
    en: 'The leader is removing a follower from the ISR, because it has not caught up within replica.lag.time.max.ms.',
    ko: '팔로워가 replica.lag.time.max.ms 안에 따라잡지 못해 리더가 ISR에서 빼고 있습니다.',
  },
];
