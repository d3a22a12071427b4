import type { Lesson } from './format/lesson.ts';

/** Returns an error for each name in `showsCode` that is no built-in client of the lesson, at its start or later. */
export function showsCodeErrors({
  showsCode = [],
  run,
  script = [],
  solution,
}: Lesson): { readonly place: string; readonly reason: string }[] {
  const { producers, consumers, shareConsumers = [], processors = [] } = run.cluster;
  const added = [
    ...[...run.commands, ...solution].map(({ command }) => command),
    ...script.flatMap((step) => (step.kind === 'action' ? step.commands : [])),
  ].filter(
    (one) =>
      one.type === 'addProducer' ||
      one.type === 'addConsumer' ||
      one.type === 'addShareConsumer' ||
      one.type === 'addProcessor',
  );
  const names = [...producers, ...consumers, ...shareConsumers, ...processors, ...added].map(({ name }) => name);
  return showsCode.flatMap((name, i) =>
    names.includes(name)
      ? []
      : {
          place: `showsCode[${i}]`,
          reason: `${name} is not a producer, consumer or processor of this lesson, which has ${names.join(', ') || 'none'}`,
        },
  );
}

/** Returns the names that the lesson cites. The Code panel shows a client's config only if it is among them. */
export function citedNames({ production, documentation }: Lesson): readonly string[] {
  return [...new Set([...(production?.configs ?? []).map(({ name }) => name), ...documentation])];
}
