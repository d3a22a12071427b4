import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import sharp from 'sharp';

/** Anti-aliasing and compression change a colour channel by less than this, out of 255. */
const NOISE = 64;

/** Checks that the subject of a picture in the manual is visible. `npm run pictures` also saves it in `docs/images/`. */
export async function manualPicture(subject: Locator, name: string): Promise<void> {
  await expect(subject).toBeVisible();
  if (process.env['HIGHWATER_RETAKE'] === undefined) return;
  const file = new URL(`../docs/images/${name}.webp`, import.meta.url);
  const picture = await sharp(await subject.screenshot({ animations: 'disabled' }))
    .resize({ width: 1000, withoutEnlargement: true })
    .webp({ quality: 50, effort: 6 })
    .toBuffer();
  if (!existsSync(file) || !(await looksTheSame(readFileSync(file), picture))) writeFileSync(file, picture);
}

async function looksTheSame(before: Buffer, after: Buffer): Promise<boolean> {
  const [a, b] = await Promise.all([sharp(before).raw().toBuffer(), sharp(after).raw().toBuffer()]);
  return a.length === b.length && a.every((value, i) => Math.abs(value - b.readUInt8(i)) < NOISE);
}
