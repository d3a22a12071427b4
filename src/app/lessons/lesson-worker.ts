import { serveCalls } from '../workers/serve-calls.ts';
import { download } from '../../downloads/download.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

connectToParent();
serveCalls(download(() => import('./lesson-service.ts')).then(({ lessonService }) => lessonService()));
