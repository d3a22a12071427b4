import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import sharp from 'sharp';

/** Anti-aliasing and compression change a colour channel by less than this, out of 255. */
const NOISE = 64;

/** Checks that the subject of a picture in the manual is visible. `npm run pictures` also saves it in `docs/images/`. */
export async function manualPicture(subject: Locator, name: string, width = 1000): Promise<void> {
  await expect(subject).toBeVisible();
  if (process.env['HIGHWATER_RETAKE'] === undefined) return;
  const file = new URL(`../docs/images/${name}.webp`, import.meta.url);
  const picture = await sharp(await subject.screenshot({ animations: 'disabled' }))
    .resize({ width, withoutEnlargement: true })
    .webp({ quality: 50, effort: 6 })
    .toBuffer();
  if (!existsSync(file) || (await changedShare(readFileSync(file), picture)) > 0) writeFileSync(file, picture);
}

/** Returns the share of colour values that differ by more than noise, or 1 if the pictures' sizes differ. */
export async function changedShare(before: Buffer, after: Buffer): Promise<number> {
  const [a, b] = await Promise.all([sharp(before).raw().toBuffer(), sharp(after).raw().toBuffer()]);
  if (a.length !== b.length) return 1;
  return a.filter((value, i) => Math.abs(value - b.readUInt8(i)) >= NOISE).length / a.length;
}
