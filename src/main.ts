import { openPage } from './open-page.tsx';
import { readPreferences, applyPreferences } from './ui/app/preferences.ts';

const { search } = window.location;
const preferences = readPreferences(search);
applyPreferences(preferences);
// No top-level await: lazy chunks import from this one, and could not load until it had finished.
openPage({ query: new URLSearchParams(search), preferences }).catch(reportError);
