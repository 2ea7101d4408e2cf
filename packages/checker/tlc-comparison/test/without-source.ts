import { expect } from 'vitest';
import { checkTranscription } from '../src/transcription/check.js';

/** `checkTranscription`, less the line that the formulas of code without a source file were not compared. */
export const checkWithoutSource: typeof checkTranscription = async (...args) => {
  const report = await checkTranscription(...args);
  const unchecked = report.unchecked.filter(({ kind }) => kind !== 'formula');
  if (report.verdict === 'conforms') expect(unchecked).toHaveLength(report.unchecked.length - 1);
  return { ...report, unchecked };
};
