import { expect, it } from 'vitest';
import { parseDirectives } from './directives.js';

it.each([
  '\\* synod: expect Fits',
  '\ufeff\t\\*synod:expect\tFits \r\n',
  'INVARIANT Fits \\* synod: expect Fits\rINIT Init',
])('%j expects Fits', (text) => {
  expect(parseDirectives(text, 'M.cfg')).toMatchObject({ expect: { value: 'Fits', place: { line: 1 } } });
});

it.each([
  '\\* synod: expct Fits',
  '\\* synod: fails Fits',
  '\\* synod: expect',
  '\\* synod: expect Fits TypeOK',
  '\\* synod: expect Fits or',
  '(* synod: expect Fits *)',
  '\\* synod: expect Fits\n\\* synod: expect TypeOK',
])('%j is an error', (text) => {
  expect(() => parseDirectives(text, 'M.cfg')).toThrow(expect.objectContaining({ code: 'directive' }));
});

it.each([
  '\\* synod expect Fits',
  '\\* Synod: Expect Fits',
  '\\* synod : expect Fits',
  '\\* must fail. synod: expect Fits',
  '\\* Synod: expects Fits to fail',
  '\\* sinod: expect Fits',
  '\\* synod-expect: Fits',
  '\\** synod: module Dock',
  '\\* synod export MCPaxos',
  '(* Synod: export MCPaxos *)',
  '\\* Synod: three acceptors',
  '\\* Synod model with three acceptors',
  '\\* Synod model configuration',
  '\\* Synod module constants',
  '\\* Second module constants',
  '\\* sync: model values',
  '\\* We expect Fits',
  '\\* \\* synod: expect Fits',
  '(* \\* synod: expect Fits *)',
  'CONSTANT Text = "\\\\* synod: expect Fits"',
])('%j has no directive', (text) => {
  expect(parseDirectives(text, 'M.cfg')).toEqual({});
});
