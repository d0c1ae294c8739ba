# Two tables on a Partita server. docs/clients/terraform.md says how to run this.

terraform {
  required_providers {
    aws = {
      source  = "registry.terraform.io/hashicorp/aws"
      version = "~> 6.0"
    }
  }
}

variable "endpoint" {
  default = "http://localhost:8000"
}

variable "stage" {
  description = "test or production"
  default     = "test"
}

locals {
  production = var.stage == "production"
}

# The key comes from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. The provider calls nothing but the endpoint.
provider "aws" {
  region                      = "us-east-1"
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_requesting_account_id  = true

  endpoints {
    dynamodb       = var.endpoint
    appautoscaling = var.endpoint
    sts            = var.endpoint
    iam            = var.endpoint
    kms            = var.endpoint
  }
}

resource "aws_dynamodb_table" "orders" {
  name             = "orders"
  hash_key         = "customer"
  range_key        = "id"
  read_capacity    = 5
  write_capacity   = 5
  stream_enabled   = true
  stream_view_type = local.production ? "NEW_AND_OLD_IMAGES" : "KEYS_ONLY"
  tags             = local.production ? { stage = var.stage, team = "sales" } : { stage = var.stage, temporary = "yes" }

  dynamic "attribute" {
    for_each = concat(["customer", "id", "placed", "status"], local.production ? ["region"] : [])
    content {
      name = attribute.value
      type = "S"
    }
  }

  local_secondary_index {
    name            = "by_placed"
    range_key       = "placed"
    projection_type = "KEYS_ONLY"
  }

  dynamic "global_secondary_index" {
    for_each = local.production ? ["status", "region"] : ["status"]
    content {
      name            = "by_${global_secondary_index.value}"
      projection_type = "ALL"
      read_capacity   = 5
      write_capacity  = 5
      key_schema {
        attribute_name = global_secondary_index.value
        key_type       = "HASH"
      }
    }
  }

  ttl {
    attribute_name = "expires"
    enabled        = true
  }

  point_in_time_recovery {
    enabled                 = true
    recovery_period_in_days = local.production ? 35 : 7
  }

  # Auto scaling owns these.
  lifecycle {
    ignore_changes = [read_capacity]
  }
}

resource "aws_appautoscaling_target" "orders" {
  service_namespace  = "dynamodb"
  resource_id        = "table/${aws_dynamodb_table.orders.name}"
  scalable_dimension = "dynamodb:table:ReadCapacityUnits"
  min_capacity       = local.production ? 20 : 5
  max_capacity       = local.production ? 1000 : 50
  tags               = { stage = var.stage }
}

resource "aws_appautoscaling_policy" "orders" {
  name               = "reads"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = aws_appautoscaling_target.orders.service_namespace
  resource_id        = aws_appautoscaling_target.orders.resource_id
  scalable_dimension = aws_appautoscaling_target.orders.scalable_dimension

  target_tracking_scaling_policy_configuration {
    target_value      = local.production ? 50 : 70
    scale_in_cooldown = 60
    predefined_metric_specification {
      predefined_metric_type = "DynamoDBReadCapacityUtilization"
    }
  }
}

resource "aws_dynamodb_table" "sessions" {
  name         = "sessions"
  hash_key     = "id"
  billing_mode = "PAY_PER_REQUEST"

  attribute {
    name = "id"
    type = "S"
  }

  on_demand_throughput {
    max_read_request_units  = local.production ? 5000 : 100
    max_write_request_units = 100
  }
}

resource "aws_dynamodb_resource_policy" "sessions" {
  resource_arn = aws_dynamodb_table.sessions.arn
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Deny", Principal = "*", Action = "dynamodb:Scan", Resource = aws_dynamodb_table.sessions.arn }]
  })
}
