import { KAFKA_SITE, type Production } from '../../lessons/format/production.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { CommandLine, LessonProse } from './LessonProse.tsx';
import { useLocalize } from './use-lesson.ts';

/** Ends a lesson with what to use at work, and a link to Kafka's documentation. */
export function InProduction({ production }: { readonly production: Production }) {
  const strings = usePanelStrings().lessonEnd;
  const inLanguage = useLocalize();
  const { configs = [], code, commands = [], link } = production;
  const names = [
    ...configs.map((config) => ({
      name: config.value === undefined ? config.name : `${config.name}=${config.value}`,
      note: [
        strings.owners[config.of],
        ...(config.default === undefined ? [] : [strings.defaultIs(config.default)]),
      ].join(' · '),
    })),
    ...(['metrics', 'logs'] as const).flatMap((kind) =>
      (production[kind] ?? []).map((name) => ({ name, note: strings[kind] })),
    ),
  ];
  return (
    <section className="lesson-production" aria-label={strings.production}>
      <h3>{strings.production}</h3>
      <p>
        <LessonProse text={inLanguage(production)} />
      </p>
      {names.map(({ name, note }, i) => (
        <p key={i} className="production-name">
          <code>{name}</code>
          <small>{note}</small>
        </p>
      ))}
      {code === undefined ? null : (
        <pre>
          <code>{code.join('\n')}</code>
        </pre>
      )}
      {commands.map((line, i) => (
        <CommandLine key={i} line={line} />
      ))}
      <a href={KAFKA_SITE + link} target="_blank" rel="noreferrer">
        {strings.link}
      </a>
    </section>
  );
}
