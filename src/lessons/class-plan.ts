import type { LocalizedText } from '../engine/kernel/language.ts';

/** One lesson in the class plan, with its duration and instructions for the teacher. */
export interface ClassStep {
  readonly minutes: number;
  /** The lesson's id. */
  readonly lesson: string;
  readonly does: LocalizedText;
}

/** A single class for people who are new to Kafka. Each step depends only on earlier ones. */
export const CLASS_PLAN: readonly ClassStep[] = [
  {
    minutes: 5,
    lesson: 'first-record',
    does: {
      en: 'Open the lesson on the projector. Ask why a shop should not simply call its billing service, then send a word chosen by the class.',
      ko: '프로젝터에 띄웁니다. 쇼핑몰이 청구 서비스를 직접 호출하면 무엇이 문제일지 묻고, 학생이 고른 단어를 보냅니다.',
    },
  },
  {
    minutes: 5,
    lesson: 'the-cast',
    does: {
      en: 'Take the prediction by a show of hands, then complete the task yourself.',
      ko: '손을 들어 예측하게 한 뒤, 과제는 직접 진행합니다.',
    },
  },
  {
    minutes: 5,
    lesson: 'topic-names',
    does: {
      en: 'Have the class name the topics that a shop needs, then show how a topic is split into partitions.',
      ko: '쇼핑몰에 필요한 토픽을 말해 보게 한 뒤, 토픽이 파티션으로 나뉘는 모습을 보여 줍니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'order',
    does: {
      en: 'Have one student argue for each answer. After the task, ask which key the shop’s orders should have.',
      ko: '답마다 한 명씩 이유를 말하게 합니다. 과제가 끝나면 주문에 어떤 키를 붙여야 할지 묻습니다.',
    },
  },
  {
    minutes: 7,
    lesson: 'idle-consumer',
    does: {
      en: 'One student adds consumers, and the class predicts each time who gets which partition.',
      ko: '한 학생이 컨슈머를 추가하고, 나머지는 그때마다 누가 어느 파티션을 맡을지 예측합니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'committed-offset',
    does: {
      en: 'Have pairs work with different seeds, and compare where their consumers continued.',
      ko: '짝마다 다른 시드로 해 보고, 컨슈머가 어디서부터 이어 읽었는지 비교합니다.',
    },
  },
  {
    minutes: 5,
    lesson: 'one-replica',
    does: {
      en: 'Take the prediction, and have a student do the task. Ask what would have kept the shop open.',
      ko: '예측을 묻고 한 학생이 과제를 진행합니다. 어떻게 했다면 주문을 계속 받을 수 있었을지 묻습니다.',
    },
  },
  {
    minutes: 7,
    lesson: 'one-record',
    does: {
      en: 'Pause wherever the record arrives, and have the class say what happens next. Set the rest of First steps as homework.',
      ko: '레코드가 도착하는 곳마다 일시 정지하고 다음에 일어날 일을 묻습니다. 첫걸음의 나머지는 숙제로 냅니다.',
    },
  },
];
