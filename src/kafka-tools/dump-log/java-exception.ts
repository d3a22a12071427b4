/** Aborts a dump where Kafka's tool would throw. Carries the exception's full class name and message. */
export class JavaException extends Error {
  readonly className: string;

  constructor(className: string, message: string | null) {
    super(message ?? '');
    this.className = className;
  }

  /** The line that the Java launcher prints, without the stack trace. */
  get line(): string {
    return `Exception in thread "main" ${this.className}${this.message === '' ? '' : `: ${this.message}`}`;
  }
}

export function corruptRecord(message: string): JavaException {
  return new JavaException('org.apache.kafka.common.errors.CorruptRecordException', message);
}

export function invalidRecord(message: string): JavaException {
  return new JavaException('org.apache.kafka.common.InvalidRecordException', message);
}

export function corruptIndex(message: string): JavaException {
  return new JavaException('org.apache.kafka.storage.internals.log.CorruptIndexException', message);
}
