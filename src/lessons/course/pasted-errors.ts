import { errorMessage as clientMessage } from '../../engine/client/shared/error-messages.ts';
import { errorMessage as brokerMessage } from '../../engine/protocol/error-messages.ts';
import { isErrorName } from '../../engine/protocol/errors.ts';
import { COMMON_ERRORS, type CommonError } from './common-errors.ts';

/** Matches a frame of a Java or JavaScript stack trace. A search field turns its line break into a space. */
const STACK_FRAME = /\bat (?:async |new )?[\w.$/<>]{1,200} ?\((?:[^()]{0,300}:\d+|Native Method|Unknown Source)\)/g;

/** What only programs write. */
const ERROR_SYNTAX: readonly RegExp[] = [
  STACK_FRAME,
  /[a-zA-Z\d](?:Exception|Error)\b|\bKafkaJS[A-Z]|\bError:/,
  // A log line has a level or a time.
  /\b(?:ERROR|WARN|FATAL)\b.*\w|\d\d:\d\d:\d\d/,
  // These are the prefixes of librdkafka's errors and log lines, and of Sarama's and kafka-python's errors.
  /\b(?:Local|Broker): [A-Z]|%\d\|\d|\bkafka(?: server: |: client |\.errors\.)/,
];

const ERROR_CODE = /\b[A-Z]+(?:_[A-Z]+)+\b/g;
const FAILURE_IN_CODE = /(?:^|_)(?:ERROR|FAILED|INVALID|UNKNOWN|UNSUPPORTED|EXPIRED|DISABLED|FENCED|TOO|NOT)(?:_|$)/;

const QUESTION = /^(?:how|why|what|when|which|where|can|should|is|does|do)\b|\b(?:i|my|we|our)\b|\?$|[가-힣]/i;
/** A program's message has these words more often than a description of a problem does. */
const FAILURE =
  /\b(?:failed|unable to|could not|cannot|invalid|illegal|unknown|unexpected|unsupported|missing|denied|already|error while|not (?:safe|support|allow|valid|enabled|exist)\w*)\b/i;
const NEGATION = /\b(?:no|not|too|can't|disabled|disconnected|expired|stale)\b/i;

/** Each error with the default messages of its codes, both in Kafka's words and in the simulated broker's. */
const ERRORS_WITH_PHRASES = COMMON_ERRORS.map((error) => {
  const codes = error.name.split(', ').filter(isErrorName);
  const messages = codes.flatMap((code) => [clientMessage(code), brokerMessage(code)]);
  // People often copy only the first sentence of a long message.
  return { error, phrases: messages.map((message) => lettersOf(message.split('. ')[0] ?? '')) };
});

export function withoutStackFrames(text: string): string {
  return text.replaceAll(STACK_FRAME, ' ');
}

/** Returns the explained errors that a text contains. */
export function knownErrorsIn(text: string): readonly CommonError[] {
  const letters = lettersOf(text);
  return ERRORS_WITH_PHRASES.filter(
    ({ error, phrases }) => error.letters.test(letters) || phrases.some((phrase) => letters.includes(phrase)),
  ).map(({ error }) => error);
}

/**
 * Returns whether a text is a pasted error and not a typed search. Without an exception, a code or a log line, only its
 * style decides: a program writes a statement with a capital and often a full stop, and a person seldom does.
 */
export function looksLikeError(text: string): 'yes' | 'maybe' | 'no' {
  const hasCode = text.match(ERROR_CODE)?.some((code) => isErrorName(code) || FAILURE_IN_CODE.test(code)) ?? false;
  if (hasCode || ERROR_SYNTAX.some((pattern) => text.search(pattern) >= 0)) return 'yes';
  if (!/^[A-Z]\S* /.test(text) || QUESTION.test(text)) return 'no';
  if (/[.!]$/.test(text)) return FAILURE.test(text) || NEGATION.test(text) ? 'yes' : 'maybe';
  return FAILURE.test(text) ? 'maybe' : 'no';
}

function lettersOf(text: string): string {
  return text.toLowerCase().replaceAll(/[^a-z]/g, '');
}
