import { fileURLToPath } from 'node:url';
import { expect, type Locator } from '@playwright/test';
import sharp from 'sharp';

/** Checks that the subject of a picture in the manual is visible. `npm run pictures` also saves it in `docs/images/`. */
export async function manualPicture(subject: Locator, name: string): Promise<void> {
  await expect(subject).toBeVisible();
  if (process.env['HIGHWATER_RETAKE'] === undefined) return;
  await sharp(await subject.screenshot({ animations: 'disabled' }))
    .resize({ width: 1000, withoutEnlargement: true })
    .webp({ quality: 50, effort: 6 })
    .toFile(fileURLToPath(new URL(`../docs/images/${name}.webp`, import.meta.url)));
}
