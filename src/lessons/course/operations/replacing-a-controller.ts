import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { kraftCluster } from '../clusters/kraft.ts';

const REPLACED = '"DiskReplaced host=c103"';
const FETCHED = '"MetadataSnapshotFetched nodeId=103"';
const VOTERS = '"VotersChanged"';
const HAS_SNAPSHOT = `latestAt(${FETCHED}) > latestAt(${REPLACED})`;
const IS_ADDED = `latestAt(${VOTERS}) > latestAt(${REPLACED}) && has(latest(${VOTERS}, "voters"), 103)`;
const IS_REMOVED = `!has(latest(${VOTERS}, "voters"), 103)`;
/** The new disk has fetched the records after the snapshot, and is not a voter yet. */
const CAUGHT_UP = { until: `min(latestAt(${FETCHED}) + 1.5, latestAt(${VOTERS}) - 0.7)`, shows: 'inQuorum() == 2' };

export const replacingAController: Lesson = {
  format: 1,
  id: 'replacing-a-controller',
  title: { en: 'Replacing a controller', ko: '컨트롤러 교체하기' },
  question: {
    en: 'How do I replace a controller that has lost its disk?',
    ko: '디스크를 잃은 컨트롤러는 어떻게 교체할까요?',
  },
  run: {
    seed: 45,
    cluster: kraftCluster({
      dynamicQuorum: true,
      // Controller 103 misses the first election, so it is a standby on every seed.
      controllers: [{ nodeId: 101 }, { nodeId: 102 }, { nodeId: 103, startMs: 8000 }],
      brokerConfigs: { 'metadata.log.max.record.bytes.between.snapshots': '1200' },
    }),
    commands: [],
    open: WRITING,
  },
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'The disk of controller 103, a standby, is failing. It holds that controller’s replica of the metadata log, and the file in which it records its votes.',
      ko: '스탠바이인 컨트롤러 103의 디스크가 고장 나기 직전입니다. 이 디스크에는 메타데이터 로그의 복제본과 투표 내용을 기록하는 파일이 있습니다.',
      holds: 'inQuorum() == 3 && controller() != 103',
      at: 'c103',
    },
    {
      en: 'The controllers that count towards a majority are the voters. This cluster has a dynamic quorum, which stores its list of three voters in the metadata log.',
      ko: '과반수를 셀 때 포함되는 컨트롤러를 투표자라고 합니다. 이 클러스터는 동적 쿼럼이어서 투표자 세 대의 목록을 메타데이터 로그에 저장합니다.',
      holds: 'inQuorum() == 3',
      at: 'quorum',
    },
  ],
  prediction: {
    question: {
      en: 'Controller 103 restarts with the same node id and an empty disk. When does it count towards a majority again?',
      ko: '컨트롤러 103이 같은 노드 id와 빈 디스크로 재시작합니다. 언제부터 다시 과반수를 셀 때 포함될까요?',
    },
    answers: [
      {
        en: 'When its process has started',
        ko: '프로세스가 시작되었을 때',
        holds: `!(${IS_ADDED}) && count(${FETCHED}) == 0`,
        reply: {
          en: 'That is so in a static quorum, which knows its voters only by node id. Here controller 103 was running, and still had no vote.',
          ko: '투표자를 노드 id로만 구별하는 정적 쿼럼에서는 그렇습니다. 여기서는 컨트롤러 103이 실행 중인데도 투표권이 없었습니다.',
          holds: IS_ADDED,
          at: 'c103',
        },
      },
      {
        en: 'When an operator adds it',
        ko: '운영자가 투표자로 추가했을 때',
        holds: IS_ADDED,
        reply: {
          en: 'Correct. With a new disk, controller 103 fetched the metadata, but had no vote until you added it.',
          ko: '맞습니다. 디스크가 바뀐 컨트롤러 103은 메타데이터를 가져왔지만, 추가해 주기 전까지는 투표권이 없었습니다.',
          holds: IS_ADDED,
          at: 'c103',
        },
      },
      {
        en: 'When it has caught up with the log',
        ko: '메타데이터 로그를 다 따라잡았을 때',
        holds: `!(${IS_ADDED}) && count(${FETCHED}) > 0`,
        reply: {
          en: 'It must catch up, but that is not enough. Controller 103 had fetched the metadata, and still had no vote.',
          ko: '따라잡아야 하지만 그것만으로는 부족합니다. 컨트롤러 103은 메타데이터를 가져온 뒤에도 투표권이 없었습니다.',
          holds: `${IS_ADDED} && ${HAS_SNAPSHOT}`,
          at: 'c103',
        },
      },
    ],
    replay: CAUGHT_UP,
  },
  task: {
    en: 'Give controller 103 an empty disk, and restart it. Then get the quorum back to three working voters.',
    ko: '컨트롤러 103의 디스크를 빈 것으로 바꾸고 재시작하세요. 그다음 쿼럼의 투표자 세 대가 다시 모두 동작하게 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'Controller 103 has fetched the metadata to a new disk',
        ko: '컨트롤러 103이 새 디스크에 메타데이터를 가져왔다',
        when: HAS_SNAPSHOT,
      },
      { en: 'Its old disk is no longer a voter', ko: '예전 디스크가 투표자에서 빠졌다', when: IS_REMOVED },
      {
        en: 'Its new disk is one of three working voters',
        ko: '새 디스크를 포함해 투표자 세 대가 동작한다',
        when: `${HAS_SNAPSHOT} && inQuorum() == 3 && ${IS_ADDED}`,
      },
    ],
    hints: [
      {
        en: 'A node id can be in the list of voters only once. The controller’s menu changes that list.',
        ko: '노드 id 하나는 투표자 목록에 한 번만 들어갈 수 있습니다. 이 목록은 컨트롤러의 메뉴에서 바꿉니다.',
      },
      {
        en: 'Click controller 103, open “Disk faults” and choose “Replace the disk”. Press “Restart”. After the first goal, choose “Remove its old disk from the voters” in its menu. After the second, choose “Add to the voters”.',
        ko: '컨트롤러 103을 누르고 ‘디스크 장애’에서 ‘디스크 교체’를 고른 뒤 ‘재시작’을 누르세요. 첫 목표를 이루면 같은 메뉴에서 ‘예전 디스크를 투표자에서 제거’를 고르세요. 둘째 목표를 이루면 ‘투표자로 추가’를 고르세요.',
      },
    ],
    deadEnds: [
      {
        en: 'The voters that still have their disks are no majority, so they cannot commit a change of the voters. Replace one controller at a time, and remove no healthy one.',
        ko: '디스크가 남아 있는 투표자가 과반수가 아니어서 투표자 변경도 커밋할 수 없습니다. 컨트롤러는 한 번에 한 대씩 교체하고, 정상인 컨트롤러는 제거하지 마세요.',
        when: '2 * lostVotes() >= voterCount()',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Replace the disk of controller 103', ko: '컨트롤러 103 디스크 교체' },
      command: { type: 'replaceDisk', machine: 'c103' },
    },
    { when: 'process("c103") != "running"', afterMs: 1000, command: { type: 'start', machine: 'c103' } },
    { when: HAS_SNAPSHOT, afterMs: 3000, command: { type: 'removeRaftVoter', controllerId: 103 } },
    { when: IS_REMOVED, afterMs: 2000, command: { type: 'addRaftVoter', controllerId: 103, host: 'c103' } },
  ],
  explanation: [
    {
      en: `The log on the new disk was empty, so controller 103 first fetched a snapshot. That file holds the metadata that results from all records below offset {latest(${FETCHED}, "endOffset")}.`,
      ko: `새 디스크의 로그는 비어 있었으므로 컨트롤러 103은 먼저 스냅샷을 가져왔습니다. 스냅샷은 오프셋 {latest(${FETCHED}, "endOffset")} 앞의 레코드를 모두 적용한 결과를 담은 파일입니다.`,
      holds: HAS_SNAPSHOT,
      at: 'snapshot:c103',
      replay: { until: `latestAt(${FETCHED}) + 0.1`, shows: `count(${FETCHED}) > 0` },
    },
    {
      en: 'A voter is a node id together with a directory id, which a disk gets when it is formatted. The new disk therefore cannot use the old one’s vote. With its empty log, it could otherwise help to elect a controller that lacks committed records.',
      ko: '투표자는 노드 id와 디렉터리 id의 짝이고, 디렉터리 id는 디스크를 포맷할 때 정해집니다. 그래서 새 디스크는 예전 디스크의 표를 쓸 수 없습니다. 로그가 빈 채로 투표할 수 있다면 커밋된 레코드가 빠진 컨트롤러를 당선시킬 수도 있습니다.',
      general: true,
      at: 'c103',
      replay: CAUGHT_UP,
    },
    {
      en: 'Removing the old disk left two voters, and a majority of two is both. From the loss of the disk until the new one was added, the quorum tolerated no further failure.',
      ko: '예전 디스크를 제거하자 투표자는 두 대가 되었고, 두 대의 과반수는 두 대입니다. 디스크를 잃은 때부터 새 디스크를 추가할 때까지 쿼럼은 장애를 하나도 더 허용하지 못했습니다.',
      holds: `count(${VOTERS}) == 2 && size(first(${VOTERS}, "voters")) == 2`,
      at: `metadata-record:{first(${VOTERS}, "metadataOffset")}`,
      replay: { until: `firstAt(${VOTERS}) + 0.1`, shows: IS_REMOVED },
    },
    {
      en: `The record at offset {latest(${VOTERS}, "metadataOffset")} made the new disk a voter. The active controller adds only a controller that has caught up, and changes only one voter at a time.`,
      ko: `오프셋 {latest(${VOTERS}, "metadataOffset")}의 레코드로 새 디스크가 투표자가 되었습니다. 액티브 컨트롤러는 로그를 따라잡은 컨트롤러만 추가하고, 투표자를 한 번에 한 대씩만 바꿉니다.`,
      holds: IS_ADDED,
      at: `metadata-record:{latest(${VOTERS}, "metadataOffset")}`,
      replay: { until: 'now()', shows: 'inQuorum() == 3' },
    },
  ],
  remember: {
    en: 'In a dynamic quorum, a controller with a new disk has no vote. Let it catch up, remove the old voter and then add the new one.',
    ko: '동적 쿼럼에서 디스크가 바뀐 컨트롤러에는 투표권이 없습니다. 로그를 따라잡게 한 뒤 예전 투표자를 제거하고 새 투표자를 추가하세요.',
  },
  production: {
    en: 'Format the new disk with kafka-storage.sh, the existing cluster id and --no-initial-controllers. Run remove-controller of kafka-metadata-quorum.sh with the old directory id, and then add-controller with the new controller’s configuration file. The first command below shows kraft.version, which must be at least 1. The second lists each directory id with its lag.',
    ko: '새 디스크는 kafka-storage.sh에 기존 클러스터 id와 --no-initial-controllers를 주어 포맷하세요. kafka-metadata-quorum.sh의 remove-controller를 예전 디렉터리 id로 실행한 뒤, add-controller를 새 컨트롤러의 설정 파일로 실행하세요. 아래 첫 명령이 보여 주는 kraft.version은 1 이상이어야 합니다. 둘째 명령은 디렉터리 id마다 뒤처진 정도를 보여 줍니다.',
    commands: [
      'kafka-features.sh --bootstrap-server localhost:9092 describe',
      'kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication',
    ],
    metrics: ['number-of-voters'],
    link: '41/operations/kraft/#controller-membership-changes',
  },
  simplified: {
    en: 'The new disk is formatted for you. A snapshot is written after 1,200 bytes of records here, and after 20 MiB by default (metadata.log.max.record.bytes.between.snapshots). Highwater leaves out controller.quorum.auto.join.enable, which lets a controller join by itself and is off by default.',
    ko: '여기서는 새 디스크가 자동으로 포맷됩니다. 스냅샷은 레코드 1,200바이트마다 쓰는데, 기본값은 20MiB입니다(metadata.log.max.record.bytes.between.snapshots). 컨트롤러가 스스로 합류하게 하는 controller.quorum.auto.join.enable은 기본값이 false이고, 여기서는 지원하지 않습니다.',
  },
  documentation: ['KIP-853: KRaft Controller Membership Changes', 'KIP-630: Kafka Raft Snapshot', 'Operations: KRaft'],
};
