import { relevance } from './relevance.ts';
import { MAX_STEPS, type WhyStep } from './why-view.ts';

/**
 * Removes duplicate steps and limits an explanation to `MAX_STEPS`, keeping the first, the last and the most relevant
 * in between.
 */
export function shorten(steps: readonly WhyStep[]): readonly WhyStep[] {
  const seen = new Set<string>();
  const distinct = steps.filter((step) => {
    const signature = JSON.stringify(step.fact.type === 'event' ? [step.event, step.fact.event] : step.fact);
    const isNew = !seen.has(signature);
    seen.add(signature);
    return isNew;
  });
  const weights = distinct.map((step, i) => (i === 0 || i === distinct.length - 1 ? Infinity : weightOf(step)));
  while (distinct.length > MAX_STEPS) {
    const min = weights.lastIndexOf(Math.min(...weights));
    distinct.splice(min, 1);
    weights.splice(min, 1);
  }
  return distinct;
}

const WEIGHT_OF_FACTS = 5;

function weightOf({ fact, key }: WhyStep): number {
  if (fact.type !== 'event') return WEIGHT_OF_FACTS;
  const { event } = fact;
  return event.type === 'SiteReloaded' ||
    event.type === 'ZoneFailed' ||
    event.type === 'ZoneRestored' ||
    event.type === 'LinksCut' ||
    event.type === 'LinksHealed'
    ? WEIGHT_OF_FACTS
    : relevance(event, { key, isAnswer: true });
}
