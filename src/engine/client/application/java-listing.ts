import { completeSpec, hasConsumer, hasProducer, type ApplicationSpec } from './application-spec.ts';
import { enclosingLines } from './compile.ts';
import { isExecutable, statementOf, type JavaNames } from './statements.ts';

export interface JavaLine {
  /** The number of blocks by which the line is indented. */
  readonly depth: number;
  readonly text: string;
}

/** Returns the lines of Java that an application runs. The page shows them, and the download contains them. */
export function javaListing(spec: ApplicationSpec): readonly JavaLine[] {
  const names = javaNames(spec);
  return spec.program.map((name, i) => ({
    depth: Math.max(0, enclosingLines(spec.program, i + 1).length - (isExecutable(name) ? 0 : 1)),
    text: statementOf(name).java(names),
  }));
}

export function javaNames(spec: ApplicationSpec): JavaNames {
  const { topic, outputTopic, deadLetterTopic } = completeSpec(spec);
  const hasBoth = hasConsumer(spec) && hasProducer(spec);
  return {
    topic: javaString(topic),
    outputTopic: javaString(outputTopic),
    deadLetterTopic: javaString(deadLetterTopic),
    consumerProps: hasBoth ? 'consumerProps' : 'props',
    producerProps: hasBoth ? 'producerProps' : 'props',
  };
}

/**
 * Returns a Java string literal of printable ASCII. Control characters get octal escapes, because javac turns a Unicode
 * escape into its character before it reads the literal. So does a backslash after an unpaired high surrogate, where
 * javac 17 miscounts backslashes.
 */
export function javaString(text: string): string {
  const escaped = text.replaceAll(/["\\]|[^ -~]/g, (char, index: number) => {
    const code = char.charCodeAt(0);
    const followsSurrogate = /[\uD800-\uDBFF]/.test(text.charAt(index - 1));
    if (char === '"' || (char === '\\' && !followsSurrogate)) return `\\${char}`;
    return code < 0x80 ? `\\${code.toString(8).padStart(3, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`;
  });
  return `"${escaped}"`;
}
