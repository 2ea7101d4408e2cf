import { testPages } from './page.js';

testPages([['docs/check/async-code.md']]);
