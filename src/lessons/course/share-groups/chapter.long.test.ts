import { playChapter } from '../play-chapter.test-support.ts';
import { shareGroups } from './chapter.ts';

playChapter(shareGroups);
