import { playChapter } from '../play-chapter.test-support.ts';
import { applications } from './chapter.ts';

playChapter(applications);
