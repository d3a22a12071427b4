import { helpUrl } from '../components/HelpLink.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';

const ARTICLES = ['replication', 'why-kafka-is-fast'] as const;

/** Links to the manual's illustrated articles, in the page's language. */
export function Articles() {
  const { articles } = usePanelStrings().course;
  const language = usePlayground((state) => state.preferences.language);
  return (
    <nav className="course-card course-articles" aria-label={articles.label}>
      {ARTICLES.map((name) => (
        <a key={name} className="course-row" href={helpUrl(`learn/${name}`, language)} target="_blank" rel="noreferrer">
          <Icon name="book" size={14} />
          <span className="course-name">{articles.titles[name]}</span>
          <small>{articles.kind}</small>
        </a>
      ))}
    </nav>
  );
}
