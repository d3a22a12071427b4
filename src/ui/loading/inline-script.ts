import { required } from '../../engine/kernel/assert.ts';
import { applyPreferences, readPreferences } from '../app/preferences.ts';
import { PHONE_QUERY } from '../interactions/phone-query.ts';
import { opensFirstScreen, stillPath } from './first-screen-still.ts';
import { offerRetry } from './retry-notice.ts';

/** The build copies this script into `index.html`, so that the loading screen works before any other file has arrived. */
const preferences = readPreferences(location.search);
applyPreferences(preferences);

// The page's script cannot report that it, or one of its imports, did not arrive. Nothing runs yet, so Retry reloads.
document.addEventListener(
  'error',
  ({ target }) => {
    if (target instanceof HTMLScriptElement && target.type === 'module')
      void offerRetry(`${target.src} could not be loaded.`).then(() => location.reload());
  },
  { capture: true },
);

const screen = required(document.getElementById('loading-screen'), 'the loading screen in index.html');
screen.dataset['shows'] = 'message';
void opensFirstScreen(location, preferences).then((isFirstScreen) => {
  if (!isFirstScreen) return;
  const still = required(screen.querySelector('img'), 'the still');
  still.onload = () => (still.hidden = false);
  still.src = stillPath(matchMedia(PHONE_QUERY).matches ? 'phone' : 'wide', preferences);
  screen.dataset['shows'] = 'still';
});
