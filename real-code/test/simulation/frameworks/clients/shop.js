/** Charges through the Stripe SDK, with its default HTTP client, at the price that it gets with axios. */
import axios from 'axios'
import express from 'express'
import Stripe from 'stripe'

const stripe = new Stripe('sk_test_mock', { maxNetworkRetries: 0 })

express()
  .post('/pay', async (req, res) => {
    const { data: price } = await axios.get('https://prices.example.com/lamp')
    const options = process.env.FIXED === 'true' ? { idempotencyKey: req.get('idempotency-key') } : undefined
    const { amount } = await stripe.paymentIntents.create({ amount: price.cents, currency: 'eur' }, options)
    res.json({ amount })
  })
  .listen(3000)
