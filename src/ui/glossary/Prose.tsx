import {
  useCallback,
  useContext,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
} from 'react';
import { usePlayground } from '../context/playground-context.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { markTerms, type MarkedPart } from './mark-terms.ts';
import { SensesContext } from './senses-context.ts';
import { type TermId } from '../i18n/terms.ts';
import { lazyComponent } from '../components/lazy-component.tsx';

const TermCard = lazyComponent(async () => (await import('./TermCard.tsx')).TermCard);

interface ProseProps {
  /** One paragraph of plain text. */
  readonly text: string;
  /** With `control`, the text is inside a button or link, so terms are not tab stops. */
  readonly within?: 'paragraph' | 'control';
}

/** Renders text in which the first use of each Kafka term shows its definition on hover, focus, click or long press. */
export function Prose({ text, within = 'paragraph' }: ProseProps) {
  const language = usePlayground((state) => state.preferences.language);
  const senses = useContext(SensesContext);
  const parts = useMemo(() => markTerms(language, text, { senses }), [language, text, senses]);
  return <Marked parts={parts} within={within} />;
}

export function Marked({
  parts,
  within,
}: {
  readonly parts: readonly MarkedPart[];
  readonly within: 'paragraph' | 'control';
}) {
  return (
    <>
      {parts.map((part, i) =>
        part.term === null ? (
          <NoWrapNames key={i} text={part.text} />
        ) : (
          <Term key={i} id={part.term} text={part.text} isStop={within === 'paragraph'} />
        ),
      )}
    </>
  );
}

const OPENS_AFTER_MS = 250;
const CLOSES_AFTER_MS = 180;
const LONG_PRESS_MS = 450;

/** Only one card is open at a time. */
let closeOther: (() => void) | null = null;

/** Renders one occurrence of a glossary term. */
export function Term({ id, text, isStop }: { readonly id: TermId; readonly text: string; readonly isStop: boolean }) {
  const [word, setWord] = useState<HTMLSpanElement | null>(null);
  const timer = useRef(0);
  const wasLong = useRef(false);
  const cardId = useId();
  const [isOpen, setOpen] = useState(false);
  const close = useCallback(() => setOpen(false), []);
  useEffect(() => () => clearTimeout(timer.current), []);
  const turn = (open: boolean, afterMs: number): void => {
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => {
      if (open && closeOther !== close) closeOther?.();
      if (open) closeOther = close;
      setOpen(open);
    }, afterMs);
  };
  const hover = {
    // Require pointer movement, so that a term that appears under a stationary pointer does not open.
    onPointerMove: (event: PointerEvent) => (event.pointerType === 'touch' ? undefined : turn(true, OPENS_AFTER_MS)),
    onPointerLeave: (event: PointerEvent) => (event.pointerType === 'touch' ? undefined : turn(false, CLOSES_AFTER_MS)),
  };
  /**
   * A long press opens the definition. The click that follows is suppressed, so it does not activate the parent
   * element.
   */
  const longPress = {
    onPointerDown: (event: PointerEvent) => {
      wasLong.current = false;
      if (event.pointerType !== 'touch') return;
      clearTimeout(timer.current);
      timer.current = window.setTimeout(() => {
        wasLong.current = true;
        turn(true, 0);
      }, LONG_PRESS_MS);
    },
    onPointerUp: (event: PointerEvent) =>
      event.pointerType === 'touch' && !wasLong.current ? clearTimeout(timer.current) : undefined,
    onContextMenu: (event: MouseEvent) => (wasLong.current ? event.preventDefault() : undefined),
    onClick: (event: MouseEvent) => {
      if (!wasLong.current && !isStop) return;
      event.preventDefault();
      event.stopPropagation();
      if (!wasLong.current) turn(true, 0);
    },
  };
  const stop = {
    role: 'button',
    tabIndex: 0,
    'aria-expanded': isOpen,
    'aria-describedby': isOpen ? cardId : undefined,
    onFocus: () => (word?.matches(':focus-visible') === true ? turn(true, 0) : undefined),
    onBlur: (event: FocusEvent) =>
      document.getElementById(cardId)?.contains(event.relatedTarget) === true
        ? undefined
        : turn(false, CLOSES_AFTER_MS),
    onKeyDown: (event: KeyboardEvent) => {
      const isPress = event.key === 'Enter' || event.key === ' ';
      if (!isPress && !(event.key === 'Escape' && isOpen)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!isPress) turn(false, 0);
      else if (isOpen) document.getElementById(cardId)?.querySelector('button')?.focus();
      else turn(true, 0);
    },
  };
  return (
    <>
      <span ref={setWord} className={isOpen ? 'term open' : 'term'} {...hover} {...longPress} {...(isStop ? stop : {})}>
        {text}
      </span>
      {isOpen && word !== null ? (
        <TermCard
          id={cardId}
          term={id}
          word={word}
          onStay={() => clearTimeout(timer.current)}
          onLeave={() => turn(false, CLOSES_AFTER_MS)}
          onClose={close}
        />
      ) : null}
    </>
  );
}
