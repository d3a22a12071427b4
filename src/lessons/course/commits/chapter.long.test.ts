import { playChapter } from '../play-chapter.test-support.ts';
import { commits } from './chapter.ts';

playChapter(commits);
