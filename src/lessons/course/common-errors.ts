import type { LocalizedText } from '../../engine/kernel/language.ts';

/** An error that people search for, with its explanation. */
export interface CommonError extends LocalizedText {
  /** The default messages of an error code in the name match too. */
  readonly name: string;
  /** Matches a message that is reduced to lower-case letters, which makes an error code and its exception alike. */
  readonly letters: RegExp;
  /** The most relevant lesson comes first. The list is empty if no lesson is about the error. */
  readonly lessonIds: readonly string[];
}

/** A log often has several errors, and they are shown in this order. So a cause comes before its consequences. */
export const COMMON_ERRORS: readonly CommonError[] = [
  {
    name: 'SSL handshake failed',
    letters:
      /sslhandshake|sslauthenticationexception|pkixpathbuildingfailed|certificateverifyfailed|selfsignedcertificate|unabletoverifythefirstcertificate|localsslerror/,
    lessonIds: [],
    en: 'The client and the broker could not set up TLS. Usually one does not trust the other’s certificate, or the certificate lacks the broker’s host name. Also check that security.protocol matches the listener.',
    ko: '클라이언트와 브로커가 TLS 연결을 맺지 못했습니다. 대개 상대의 인증서를 신뢰하지 않거나 인증서에 브로커의 호스트 이름이 없는 경우입니다. security.protocol이 리스너와 맞는지도 확인하세요.',
  },
  {
    name: 'SASL_AUTHENTICATION_FAILED, UNSUPPORTED_SASL_MECHANISM',
    letters:
      /saslauthentication(failed|exception|error)|unsupportedsaslmechanism|sasl[a-z]{0,12}authenticationfailed|authenticationfailed(invalid|during)|localauthenticationfailure|duringsaslhandshake|supporttherequestedsaslmechanism|notenabledintheserver/,
    lessonIds: [],
    en: 'The broker rejected the client’s login. Check the user name and password (sasl.jaas.config in Java), and that sasl.mechanism and security.protocol match the listener.',
    ko: '브로커가 클라이언트의 인증을 거부했습니다. 사용자 이름과 비밀번호(자바에서는 sasl.jaas.config)를 확인하고, sasl.mechanism과 security.protocol이 리스너와 맞는지 확인하세요.',
  },
  {
    name: 'TOPIC_AUTHORIZATION_FAILED',
    letters: /topicauthorization(failed|exception)|notauthorizedtoaccesstopic/,
    lessonIds: [],
    en: 'The broker’s ACLs do not allow this user to use the topic. A producer needs the Write permission on it, and a consumer needs Read. An administrator grants them with kafka-acls.sh.',
    ko: '브로커의 ACL이 이 사용자에게 토픽 사용을 허용하지 않습니다. 프로듀서에는 토픽의 Write 권한이, 컨슈머에는 Read 권한이 필요합니다. 관리자가 kafka-acls.sh로 부여합니다.',
  },
  {
    name: 'GROUP_AUTHORIZATION_FAILED',
    letters: /groupauthorization(failed|exception)|notauthorizedtoaccessgroup/,
    lessonIds: [],
    en: 'The broker’s ACLs do not allow this user to use the group. A consumer needs the Read permission on the group in its group.id, as well as on the topic.',
    ko: '브로커의 ACL이 이 사용자에게 그룹 사용을 허용하지 않습니다. 컨슈머에는 토픽뿐 아니라 group.id로 지정한 그룹의 Read 권한도 필요합니다.',
  },
  {
    name: 'INCONSISTENT_CLUSTER_ID',
    letters:
      /inconsistentclusterid|invalidclusteridin|matchstoredclusterid|butgotclusterid|clusteridintherequestdoesnotmatch/,
    lessonIds: [],
    en: 'The cluster id in the server’s meta.properties is not that of the cluster. Often KRaft nodes were formatted with different ids, or ZooKeeper lost its data. Make sure that the server connects to the right cluster before you delete any data.',
    ko: '서버의 meta.properties에 있는 클러스터 id가 클러스터의 id와 다릅니다. KRaft 노드를 서로 다른 id로 포맷했거나 주키퍼의 데이터가 사라진 경우가 많습니다. 데이터를 지우기 전에 서버가 올바른 클러스터에 접속하는지부터 확인하세요.',
  },
  {
    name: 'UnknownHostException',
    letters: /unknownhost|failedtoresolve|hostresolutionfailure|nosuchhost|getaddrinfo|noresolvablebootstrap/,
    lessonIds: ['kafka-in-docker'],
    en: 'The client cannot resolve a broker’s host name. Often the broker advertises a name that exists only inside its container network.',
    ko: '브로커의 호스트 이름을 찾을 수 없습니다. 브로커가 컨테이너 네트워크 안에서만 통하는 이름을 알려 주는 경우가 많습니다.',
  },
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
    letters: /(?<!preferred)leadernotavailable|thereisnoleaderfor/,
    lessonIds: ['one-replica', 'kafka-in-docker', 'unclean-election'],
    en: 'The partition has no leader now: the topic is new, an election is in progress, or no eligible replica is running. If it persists in Docker with ZooKeeper, check advertised.listeners, because the controller must reach the broker at that address.',
    ko: '지금 파티션에 리더가 없습니다. 토픽이 막 만들어졌거나, 선출 중이거나, 리더가 될 수 있는 복제본이 모두 다운된 경우입니다. 주키퍼를 쓰는 Docker 환경에서 계속된다면 advertised.listeners를 확인하세요. 컨트롤러도 그 주소로 브로커에 접속해야 합니다.',
  },
  {
    name: 'LISTENER_NOT_FOUND',
    letters: /listenernotfound|(withouta|no)matchinglistener|nolistenerontheleader/,
    lessonIds: ['kafka-in-docker'],
    en: 'The partition’s leader has no listener with the name of the one that the client connected to. Give every broker the same listener names in advertised.listeners.',
    ko: '클라이언트가 접속한 리스너와 이름이 같은 리스너가 파티션의 리더에 없습니다. 모든 브로커의 advertised.listeners에 같은 리스너 이름을 쓰세요.',
  },
  {
    name: 'UNKNOWN_TOPIC_OR_PARTITION',
    letters: /unknowntopicorpart|localunknown(topic|partition)/,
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
    name: 'Timeout expired while fetching topic metadata',
    letters: /whilefetchingtopicmetadata/,
    lessonIds: ['kafka-in-docker', 'find-the-leader'],
    en: 'A consumer’s partitionsFor() or listTopics() got no metadata in time. Usually no broker is reachable, so check bootstrap.servers, advertised.listeners and security.protocol.',
    ko: '컨슈머의 partitionsFor()나 listTopics()가 제시간에 메타데이터를 받지 못했습니다. 대개 브로커에 접속할 수 없는 경우이니 bootstrap.servers, advertised.listeners, security.protocol을 확인하세요.',
  },
  {
    name: 'TimeoutException: Expiring records',
    letters:
      /expiringrecord|sincebatchcreation|(message|msg)timedout|(?<!socket|connect|read|concurrent|txn|session)timeoutexception$/,
    lessonIds: ['what-send-promises', 'code-ignored-error'],
    en: 'The producer got no acknowledgment within delivery.timeout.ms. If it had already sent the record, Kafka may still have stored it. Other calls throw TimeoutException too, so check its message.',
    ko: 'delivery.timeout.ms 안에 ack를 받지 못했습니다. 이미 전송한 레코드라면 카프카에 저장되었을 수도 있습니다. 다른 호출도 이 예외를 던지므로 메시지를 확인하세요.',
  },
  {
    name: 'REQUEST_TIMED_OUT',
    letters: /requesttimedout|kafkajsrequesttimeout/,
    lessonIds: ['idempotent-producer', 'in-sync-replicas'],
    en: 'The request did not complete in time. A write may still have been stored, so a retry needs idempotence to avoid a duplicate.',
    ko: '요청이 제시간에 끝나지 않았습니다. 쓰기는 이미 저장되었을 수 있으므로, 중복 없이 재시도하려면 멱등성이 필요합니다.',
  },
  {
    name: 'NETWORK_EXCEPTION',
    letters: /networkexception|disconnectedbeforea?response|kafkajsconnectionclosed|connectionerrorreadeconnreset/,
    lessonIds: ['idempotent-producer'],
    en: 'The connection closed before the response arrived, for example because the broker stopped. A write may still have been stored, so a retry needs idempotence to avoid a duplicate.',
    ko: '브로커가 멈추는 등의 이유로 응답이 오기 전에 연결이 끊겼습니다. 쓰기는 이미 저장되었을 수 있으므로, 중복 없이 재시도하려면 멱등성이 필요합니다.',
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
      /couldnotbeestablished|conn(ection)?refused|brokertransportfailure|nobrokersavailable|runoutofavailablebrokers|brokersaredown|allbrokersdown|brokerconnectionsaredown|waitingforanodeassignment|(?<!zookeeper)connectiontimeout(?!ms)/,
    lessonIds: ['kafka-in-docker', 'find-the-leader'],
    en: 'The client cannot reach a broker. The broker is down, or bootstrap.servers or advertised.listeners has an address that this client cannot use.',
    ko: '브로커에 접속할 수 없습니다. 브로커가 다운되었거나, bootstrap.servers나 advertised.listeners의 주소가 이 클라이언트에서는 닿지 않는 주소입니다.',
  },
  {
    name: 'Bootstrap broker disconnected',
    letters: /bootstrapbroker[a-z]{0,300}disconnected|disconnectedwhilerequestingapiversion/,
    lessonIds: ['kafka-in-docker', 'find-the-leader'],
    en: 'The connection to an address in bootstrap.servers ended before the client got metadata. Either no broker is reachable there, or security.protocol does not match the listener, which may require TLS or SASL.',
    ko: '메타데이터를 받기 전에 bootstrap.servers의 주소와 연결이 끊겼습니다. 그 주소로 접속할 수 있는 브로커가 없거나, TLS나 SASL을 요구하는 리스너인데 security.protocol이 맞지 않는 경우입니다.',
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
    letters: /polltimeouthasexpired|maximum(application)?pollinterval|maxpollexceeded/,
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
    letters: /coordinator(is)?notavailable|failedtofindgroupcoordinator|doesnotmeettherequiredreplicationfactor/,
    lessonIds: ['offsets-topic-unavailable'],
    en: 'The internal topic for groups or transactions does not exist yet, or its partition has no leader or too few in-sync replicas. The topic for groups is never created while offsets.topic.replication.factor (default 3) exceeds the number of brokers, so set it to 1 on a single broker.',
    ko: '그룹이나 트랜잭션용 내부 토픽이 아직 없거나, 그 파티션에 리더가 없거나 ISR이 부족합니다. offsets.topic.replication.factor(기본값 3)가 브로커 수보다 크면 그룹용 토픽은 끝내 만들어지지 않으니, 브로커가 한 대라면 1로 설정하세요.',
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
    letters:
      /invalidreplicationfactor|largerthan(thenumberof)?availablebrokers|replicationfactorisinvalid|targetreplicationfactorof/,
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
    name: 'Unknown magic byte!',
    letters: /unknownmagicbyte/,
    lessonIds: ['poison-record'],
    en: 'A Schema Registry deserializer read a key or value that was written in another format, such as plain JSON. Use the deserializer that matches the producer’s serializer, or skip the record.',
    ko: '스키마 레지스트리용 역직렬화기가 일반 JSON처럼 다른 형식으로 기록된 키나 값을 읽었습니다. 프로듀서의 직렬화기와 짝이 맞는 역직렬화기를 쓰거나 그 레코드를 건너뛰세요.',
  },
  {
    name: 'RecordDeserializationException',
    letters: /(?<!principal)deserializationexception|errordeserializing|(key|value)deserializationerror/,
    lessonIds: ['poison-record', 'code-dead-letter'],
    en: 'The consumer cannot decode a record. poll() fails at that offset until you seek past it or fix the deserializer.',
    ko: '컨슈머가 레코드를 역직렬화하지 못했습니다. 건너뛰거나 역직렬화 코드를 고칠 때까지 poll()이 같은 오프셋에서 실패합니다.',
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
  {
    name: 'Node disconnected',
    letters: /nodedisconnected/,
    lessonIds: ['find-the-leader'],
    en: 'A connection to a broker was closed or could not be opened, and the client reconnects when it needs to. That is normal when a broker restarts or closes an idle connection. If it repeats, read the warnings next to it.',
    ko: '브로커와의 연결이 끊겼거나 연결하지 못했습니다. 클라이언트는 필요할 때 다시 접속합니다. 브로커가 재시작하거나 유휴 연결을 닫을 때는 정상입니다. 반복된다면 앞뒤의 경고를 확인하세요.',
  },
];
