import type { ConfigSubject } from '../../../projection/configs/config-rows.ts';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';

export function nameOf(subject: ConfigSubject, { subjects }: PanelDictionary['configs']): string {
  switch (subject.kind) {
    case 'cluster':
      return subjects.cluster;
    case 'broker':
      return subjects.broker(subject.brokerId);
    case 'topic':
      return subjects.topic(subject.topic);
    case 'client':
      return subject.name;
  }
}
