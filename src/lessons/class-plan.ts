import type { LocalizedText } from '../engine/kernel/language.ts';

/** One lesson in the class plan, with its duration and instructions for the teacher. */
export interface ClassStep {
  readonly minutes: number;
  /** The lesson's id. */
  readonly lesson: string;
  readonly does: LocalizedText;
}

/** The duration of a class. */
export const CLASS_MINUTES = 50;

/** A single class for people who are new to Kafka. Each step depends only on earlier ones. */
export const CLASS_PLAN: readonly ClassStep[] = [
  {
    minutes: 5,
    lesson: 'the-cast',
    does: {
      en: 'Open the lesson on the projector. Ask the class what the producer, the brokers and the consumer do, then complete the task yourself.',
      ko: '프로젝터에 띄웁니다. 프로듀서, 브로커, 컨슈머가 각각 무슨 일을 하는지 묻고, 레슨은 직접 진행합니다.',
    },
  },
  {
    minutes: 6,
    lesson: 'one-record',
    does: {
      en: 'Take the prediction by a show of hands. Send a word chosen by the class as a record, and pause at each step of its path.',
      ko: '손을 들어 예측하게 합니다. 학생이 고른 단어를 레코드로 보내고, 레코드가 도착하는 곳마다 일시 정지합니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'three-replicas',
    does: {
      en: 'Invite two students to the projector. One powers off brokers, and the other predicts each time whether writes will continue.',
      ko: '두 학생이 앞에 나와서 합니다. 한 명은 브로커의 전원을 끄고, 다른 한 명은 그때마다 쓰기가 계속될지 먼저 말합니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'high-watermark',
    does: {
      en: 'Take the prediction, and have one student argue for each answer. Then have another student cut the network link.',
      ko: '예측을 묻고, 의견마다 한 명씩 이유를 말하게 합니다. 그런 다음 다른 학생이 앞에 나와 네트워크 연결을 끊습니다.',
    },
  },
  {
    minutes: 9,
    lesson: 'acks',
    does: {
      en: 'Give each pair a link with a different seed. List how many records each producer lost: the numbers vary, but the pattern is the same.',
      ko: '두 명씩 짝을 지어 시드가 서로 다른 링크를 줍니다. 프로듀서마다 잃은 레코드 수를 칠판에 모읍니다. 숫자는 달라도 규칙은 같습니다.',
    },
  },
  {
    minutes: 6,
    lesson: 'controller',
    does: {
      en: 'Take the prediction, then have a student kill the controller. Click “Why?” on the new controller and read the explanation aloud.',
      ko: '예측을 묻고, 누가 컨트롤러를 강제 종료할지 학생들이 정하게 합니다. 새 컨트롤러에서 ‘왜?’를 열어 함께 읽습니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'rolling-upgrade',
    does: {
      en: 'Have the pairs work without hints, each with its own seed. The first pair to finish demonstrates, and the class explains why the clients saw no errors.',
      ko: '짝마다 다른 시드로 힌트 없이 해 보게 합니다. 가장 먼저 끝낸 짝이 앞에서 보여 주고, 클라이언트에 왜 오류가 없었는지 함께 이야기합니다.',
    },
  },
];
