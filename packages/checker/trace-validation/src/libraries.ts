// Libraries that are loaded on first use. That takes longer than validating a few thousand events, and most traces need neither.
import { createRequire } from 'node:module';
import type * as bundled from './bundled-libraries.js';

const require = createRequire(import.meta.url);

export const zod: typeof bundled.zod = () => require('zod') as bundled.Zod;
export const re2js: typeof bundled.re2js = () => require('re2js') as ReturnType<typeof bundled.re2js>;
