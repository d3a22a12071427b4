import { joinPlain, plainText, toSpan, type Piece, type Sentence, type Span } from './sentence.ts';

/** The sound that ends a word when it is read aloud in Korean. */
export type FinalSound = 'vowel' | 'rieul' | 'consonant';

const HANGUL_FIRST = 0xac00;
const HANGUL_LAST = 0xd7a3;
const FINALS_PER_SYLLABLE = 28;
const RIEUL = 8;

/** These units are read as words such as 킬로바이트, which end in a vowel. */
const UNIT_WORDS = /^[KMG]iB$/;

/** The final sounds of the digits 영 일 이 삼 사 오 육 칠 팔 구. */
const DIGIT_SOUNDS: readonly FinalSound[] = [
  'consonant',
  'rieul',
  'vowel',
  'consonant',
  'vowel',
  'vowel',
  'consonant',
  'rieul',
  'rieul',
  'vowel',
];

/**
 * The particles that templates can write after a value, as in `${name}(이)가`, with their forms after a consonant and
 * after a vowel.
 */
const PARTICLES: readonly {
  readonly written: string;
  readonly consonant: string;
  readonly vowel: string;
  readonly rieulAsVowel: boolean;
}[] = [
  { written: '(이)가', consonant: '이', vowel: '가', rieulAsVowel: false },
  { written: '(은)는', consonant: '은', vowel: '는', rieulAsVowel: false },
  { written: '(을)를', consonant: '을', vowel: '를', rieulAsVowel: false },
  { written: '(과)와', consonant: '과', vowel: '와', rieulAsVowel: false },
  { written: '(으)로', consonant: '으로', vowel: '로', rieulAsVowel: true },
  { written: '(이)라', consonant: '이라', vowel: '라', rieulAsVowel: false },
  { written: '(이)고', consonant: '이고', vowel: '고', rieulAsVowel: false },
];

/**
 * Returns the final sound of Hangul, a number, an acronym read letter by letter, or (heuristically) an English word.
 */
export function finalSound(word: string): FinalSound {
  const spoken = word.replace(/[^\p{L}\p{N}]+$/u, '');
  const last = spoken.codePointAt(spoken.length - 1);
  if (last === undefined) return 'vowel';
  if (last >= HANGUL_FIRST && last <= HANGUL_LAST) return hangulFinal(last);
  const digits = /\d+$/.exec(spoken)?.[0];
  if (digits !== undefined) return numberFinal(digits);
  const letters = /[A-Za-z]+$/.exec(spoken)?.[0];
  if (letters === undefined || UNIT_WORDS.test(letters)) return 'vowel';
  return letters === letters.toUpperCase() ? letterFinal(letters.slice(-1)) : englishFinal(letters.toLowerCase());
}

function hangulFinal(code: number): FinalSound {
  const final = (code - HANGUL_FIRST) % FINALS_PER_SYLLABLE;
  if (final === 0) return 'vowel';
  return final === RIEUL ? 'rieul' : 'consonant';
}

/** 십, 백, 천, 만 and 억 end in a consonant and 조 in a vowel. Without trailing zeros, the last digit decides. */
function numberFinal(digits: string): FinalSound {
  const zeros = /0*$/.exec(digits)?.[0].length ?? 0;
  if (zeros === digits.length) return 'consonant';
  if (zeros >= 12 && zeros < 16) return 'vowel';
  if (zeros > 0) return 'consonant';
  return DIGIT_SOUNDS[Number(digits.slice(-1))] ?? 'vowel';
}

/** L and R are read 엘 and 알, and M and N are read 엠 and 엔. All other letter names end in a vowel. */
function letterFinal(letter: string): FinalSound {
  if (letter === 'L' || letter === 'R') return 'rieul';
  return letter === 'M' || letter === 'N' ? 'consonant' : 'vowel';
}

function englishFinal(word: string): FinalSound {
  if (/(l|le|[^aeiou]ile)$/.test(word)) return 'rieul';
  if (/(m|n|ng|me|ne)$/.test(word)) return 'consonant';
  return /(^|[^aeiou])[aeiou](b|ck|c|k|p|t)$/.test(word) ? 'consonant' : 'vowel';
}

/** Appends the correct form of a particle to `word`. `written` is its template form, such as `(은)는`. */
export function withParticle(word: string, written: string): string {
  return word + particleAfter(word, written);
}

function particleAfter(word: string, written: string): string {
  const particle = PARTICLES.find((candidate) => candidate.written === written);
  if (particle === undefined) return written;
  const sound = finalSound(word);
  return sound === 'vowel' || (sound === 'rieul' && particle.rieulAsVowel) ? particle.vowel : particle.consonant;
}

/**
 * The Korean version of `sentence`. A particle such as `(이)가` at the start of a literal takes the form that fits the
 * preceding value.
 */
export function koreanSentence(strings: TemplateStringsArray, ...pieces: readonly Piece[]): Sentence {
  const spans: Span[] = [];
  strings.forEach((literal, i) => {
    const before = spans[spans.length - 1];
    spans.push({
      text: i === 0 || before === undefined ? literal : resolveParticle(before.text, literal),
      tone: 'plain',
    });
    const piece = pieces[i];
    if (piece !== undefined) spans.push(toSpan(piece));
  });
  return joinPlain(spans);
}

function resolveParticle(before: string, literal: string): string {
  const particle = PARTICLES.find((candidate) => literal.startsWith(candidate.written));
  return particle === undefined
    ? literal
    : particleAfter(before, particle.written) + literal.slice(particle.written.length);
}

/** Like `koreanSentence`, for unstyled text. */
export function koreanText(strings: TemplateStringsArray, ...pieces: readonly Piece[]): string {
  return plainText(koreanSentence(strings, ...pieces));
}
