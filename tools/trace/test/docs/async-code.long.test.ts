import { testPages } from './page.js';

// This page has its own file, because CI also runs it on Node 20.19 and 24.
testPages([['docs/check/async-code.md']]);
