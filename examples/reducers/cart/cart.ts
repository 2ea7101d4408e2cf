import { createSlice, type PayloadAction } from '@reduxjs/toolkit';

const prices = { tea: 5, mug: 10 };
const maxQuantity = 3;
const couponMinimum = 20;
const discount = 4;

interface Line {
  sku: keyof typeof prices;
  quantity: number;
}

export interface Cart {
  lines: Line[];
  coupon: boolean;
  status: 'shopping' | 'paying' | 'declined';
  due: number;
}

const initialState: Cart = { lines: [], coupon: false, status: 'shopping', due: 0 };

const subtotal = (cart: Cart): number =>
  cart.lines.reduce((sum, { sku, quantity }) => sum + prices[sku] * quantity, 0);

export const cartSlice = createSlice({
  name: 'cart',
  initialState,
  reducers: {
    itemAdded(cart, { payload: { sku } }: PayloadAction<Pick<Line, 'sku'>>) {
      const line = cart.lines.find((other) => other.sku === sku);
      if (cart.status === 'paying' || line?.quantity === maxQuantity) return;
      if (line) line.quantity += 1;
      else cart.lines.push({ sku, quantity: 1 });
      cart.status = 'shopping';
    },
    quantityChanged(cart, { payload: { sku, quantity } }: PayloadAction<Line>) {
      const line = cart.lines.find((other) => other.sku === sku);
      if (cart.status === 'paying' || !line || quantity < 0 || quantity > maxQuantity) return;
      if (quantity === 0) cart.lines = cart.lines.filter((other) => other.sku !== sku);
      else line.quantity = quantity;
      if (subtotal(cart) < couponMinimum) cart.coupon = false;
      cart.status = 'shopping';
    },
    couponApplied(cart) {
      if (cart.status !== 'paying' && subtotal(cart) >= couponMinimum) cart.coupon = true;
    },
    checkoutStarted(cart) {
      if (cart.status === 'paying' || cart.lines.length === 0) return;
      cart.status = 'paying';
      cart.due = subtotal(cart) - (cart.coupon ? discount : 0);
    },
    paymentDeclined(cart) {
      if (cart.status !== 'paying') return;
      cart.status = 'declined';
      cart.due = 0;
    },
    paymentSucceeded: (cart) => (cart.status === 'paying' ? initialState : cart),
  },
});
