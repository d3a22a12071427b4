/** English strings for unanswered questions, and for the pages that follow a lesson's task. */
export const lessonEndEn = {
  replay: (time: string) => `Replay ${time}`,
  pressAgain: 'Choose an answer, or press the key again to continue without one.',
  unanswered: 'Not answered',
  production: 'In production',
  owners: {
    broker: 'Broker config',
    controller: 'Controller config',
    topic: 'Topic config',
    producer: 'Producer config',
    consumer: 'Consumer config',
    group: 'Group config',
  },
  defaultIs: (value: string) => `default: ${value}`,
  metrics: 'Metric',
  logs: 'Search for this message',
  link: 'Read more in Kafka’s documentation',
};
