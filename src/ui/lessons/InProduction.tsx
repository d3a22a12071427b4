import { KAFKA_SITE, type Production } from '../../lessons/format/production.ts';
import { CodeWords } from '../components/CodeBreaks.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { CommandLine, LessonProse } from './LessonProse.tsx';
import { useLocalize } from './use-lesson.ts';

interface InProductionProps {
  readonly production: Production;
  readonly recipe: readonly string[];
}

/** Ends a lesson with what to use at work, and a link to Kafka's documentation. */
export function InProduction({ production, recipe }: InProductionProps) {
  const strings = usePanelStrings().lessonEnd;
  const inLanguage = useLocalize();
  const { configs = [], code = [], commands = [], link } = production;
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
      <Lines lines={recipe} />
      {names.map(({ name, note }, i) => (
        <p key={i} className="production-name">
          <code>
            <CodeWords text={name} />
          </code>
          <small>{note}</small>
        </p>
      ))}
      <Lines lines={code} />
      {commands.map((line, i) => (
        <CommandLine key={i} line={line} />
      ))}
      <a href={KAFKA_SITE + link} target="_blank" rel="noreferrer">
        {strings.link}
      </a>
    </section>
  );
}

function Lines({ lines }: { readonly lines: readonly string[] }) {
  return lines.length === 0 ? null : (
    <pre>
      <code>
        <CodeWords text={lines.join('\n')} />
      </code>
    </pre>
  );
}
