/// <reference lib="dom" />
import { findExercise, startingText } from '@synod/course/internal';
import type { Page } from 'puppeteer-core';
import { assert } from 'vitest';
import { answers } from '../../../packages/course/test/answers.js';

export async function replaceAnswer(page: Page, text: string): Promise<void> {
  await (await page.waitForSelector('.exercise .cm-content'))?.focus();
  await page.keyboard.down('Control');
  await page.keyboard.press('a');
  await page.keyboard.up('Control');
  await page.$eval(
    '.exercise .cm-content',
    (editor, pasted) => {
      const event = new Event('paste', { bubbles: true, cancelable: true });
      editor.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => pasted } }));
    },
    text,
  );
}

export function exerciseNamed(name: string) {
  const exercise = findExercise(name);
  assert(exercise);
  return exercise;
}

export async function showExercise(page: Page, name: string): Promise<void> {
  const { page: chapter, title } = exerciseNamed(name);
  await page.evaluate((hash) => location.assign(hash), `#learn/${chapter.replace('.md', '')}/${name}`);
  await page.waitForFunction(
    (text) => document.querySelector('.exercise h2')?.textContent === text,
    { polling: 50 },
    title,
  );
}

export const solution = (name: string) => answers[name]?.right[0]?.(startingText(exerciseNamed(name))) ?? '';
