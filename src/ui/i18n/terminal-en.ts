import { pluralize } from '../../projection/words-en.ts';

/** English strings for the terminal's controls. The output of its commands is not translated. */
export const terminalEn = {
  title: 'Terminal',
  tabHint: 'Run kafka-topics.sh, kafka-console-consumer.sh and more',
  welcome:
    'Type help to list the commands, or paste lines from a Kafka tutorial. Tab completes, ↑ recalls, Ctrl-C stops.',
  openEmpty: 'Open an empty cluster',
  collapse: 'Collapse the terminal',
  sessions: 'Sessions',
  shell: 'shell',
  addSession: 'New session',
  closeSession: 'Close this session',
  running: (recordCount: number | null) =>
    recordCount === null ? 'running' : `running · ${pluralize(recordCount, 'record')}`,
  output: 'Output',
  command: 'Command',
  input: 'Input for the running command',
  inputHint: 'Type a line and press Enter. Ctrl-C ends the input.',
  completions: 'Completions',
  interrupt: 'Stop (Ctrl-C)',
};
