import { setRetryPrompt } from './downloads/download.ts';
import { openPage } from './open-page.tsx';
import { readPreferences, applyPreferences } from './ui/app/preferences.ts';
import { offerRetry } from './ui/loading/retry-notice.ts';

const { search } = window.location;
const preferences = readPreferences(search);
// The inline script has done this too, unless the host's own content security policy has blocked it.
applyPreferences(preferences);
setRetryPrompt(offerRetry);
// No top-level await: lazy chunks import from this one, and could not load until it had finished.
openPage({ query: new URLSearchParams(search), preferences }).catch(async (error: unknown) => {
  reportError(error);
  await offerRetry(error);
  window.location.reload();
});
