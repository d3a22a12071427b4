import { languageOfTag } from '../../engine/kernel/language.ts';
import { readPreferences } from '../../ui/app/preferences.ts';
import { startFigures } from './figures.ts';
import { addSearchBox } from './search-box.ts';
import { MANUAL_STRINGS } from './strings.ts';
import './help.css';

/** The entry point of the manual's pages, which are complete without it. */
const { theme } = readPreferences(window.location.search);
const strings = MANUAL_STRINGS[languageOfTag(document.documentElement.lang)];
document.documentElement.dataset['theme'] = theme;
addSearchBox(strings);
startFigures(strings, theme);
