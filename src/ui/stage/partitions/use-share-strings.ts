import { useStrings } from '../../context/playground-context.tsx';
import { languageOf } from '../../i18n/dictionary.ts';
import { shareGroupsEn } from '../../i18n/share-groups-en.ts';
import { shareGroupsKo } from '../../i18n/share-groups-ko.ts';

/** Both languages are bundled with the caller, so use this only in lazy chunks. */
export function useShareStrings(): typeof shareGroupsEn {
  return languageOf(useStrings()) === 'ko' ? shareGroupsKo : shareGroupsEn;
}
