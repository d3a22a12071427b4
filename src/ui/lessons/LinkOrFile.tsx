import { useState, type ReactNode } from 'react';
import { LINK_LIMITS } from '../../scenario/links/shared-run.ts';
import { Icon } from '../components/Icon.tsx';
import { copyText } from '../interactions/copy-text.ts';
import { pageAddress } from '../interactions/page-address.ts';
import { saveFile } from '../interactions/save-file.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { embedCode } from '../interactions/embed-code.ts';

interface LinkOrFileProps {
  /** Null while there is no link to offer. */
  readonly fragment: string | null;
  /** Offers the HTML of a frame instead of the link. */
  readonly isEmbedded?: boolean;
  readonly fileName: string;
  /** Returns the file's text. By default the file holds the link. */
  readonly content?: () => string;
  /** Called when the link is copied or the file is saved. */
  readonly onTaken?: () => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** Some chats cut a message that is longer than this. */
const SAFE_CHARS = 2000;

/** Offers something as a link, unless that would be too long, and as a file. */
export function LinkOrFile({ fragment, isEmbedded = false, fileName, content, onTaken, children }: LinkOrFileProps) {
  const { sharing, lessons, teaching } = usePanelStrings();
  const [lastCopy, setLastCopy] = useState<{ readonly link: string; readonly succeeded: boolean } | null>(null);
  const link = fragment === null ? '' : isEmbedded ? embedCode(fragment, 'large', {}) : pageAddress() + fragment;
  const fits = link !== '' && link.length <= LINK_LIMITS.chars;
  const isCopied = lastCopy?.link === link ? lastCopy.succeeded : null;
  const copy = async (): Promise<void> => {
    onTaken?.();
    setLastCopy({ link, succeeded: await copyText(link) });
  };
  const save = (): void => {
    onTaken?.();
    saveFile(fileName, new Blob([content?.() ?? `${link}\n`]));
  };
  return (
    <>
      {fits ? (
        <textarea
          className="shared-text mono"
          aria-label={isEmbedded ? sharing.embed : sharing.link}
          rows={2}
          readOnly
          value={link}
          onCopy={onTaken}
          onFocus={(event) => event.currentTarget.select()}
        />
      ) : null}
      {link.length > (isEmbedded ? LINK_LIMITS.chars : SAFE_CHARS) ? (
        <p className="note">{fits ? teaching.longLink(link.length) : teaching.tooLong}</p>
      ) : null}
      {isCopied === false ? <p role="status">{sharing.notCopied}</p> : null}
      <div className="lesson-map-foot">
        <button type="button" className="btn pri" disabled={!fits} onClick={() => void copy()}>
          {isCopied === true ? sharing.copied : isEmbedded ? sharing.copyEmbed : sharing.copyLink}
        </button>
        <button type="button" className="btn" onClick={save}>
          <Icon name="save" size={14} />
          {lessons.save}
        </button>
        {children}
      </div>
    </>
  );
}
